// Implements `zkp storage`, which moves, checks and repairs the files of a cluster.
#include <fmt/format.h>

#include "apps/zkp-network/commands.h"
#include "base/os/file.h"
#include "cli/command/network_commands.h"
#include "cli/output/answer.h"
#include "cli/program/program.h"
#include "cluster/settings/database/database.h"
#include "cluster/settings/storage/storage_settings.h"
#include "cluster/store/postgres/postgres_store.h"
#include "cluster/store/postgres/storage_work.h"

namespace zkp::apps {
namespace {

using cluster::store::StorageWork;

struct StorageOptions {
  std::string database;
  cluster::settings::StorageSettings storage;
  bool allows_unverified_database = false, insecure = false;
  cli::AnswerFormat format;
  std::string to = "s3";
  bool quick = false, remove_unknown = false, force = false;
  std::vector<std::string> files;
};

base::Result<std::unique_ptr<StorageWork>> open_work(const StorageOptions& options,
                                                     const cli::Environment& environment,
                                                     bool adopts = false) {
  ZKP_CHECK(cli::start_logging({}, "zkp"));
  ZKP_CHECK(cluster::settings::check_database(
      options.database, options.allows_unverified_database || options.insecure));
  ZKP_TRY(const auto bucket, cluster::settings::open_bucket(options.storage, options.insecure));
  if (bucket == nullptr) {
    return base::Error{base::ErrorCode::invalid_argument, "want --s3-url or ZKP_S3_URL"};
  }
  const cluster::store::PostgresOptions database{.connection = options.database};
  ZKP_CHECK(cluster::store::check_is_used(database));  // A wrong name fails here without waiting.
  ZKP_CHECK(cluster::settings::open_database(options.database,
                                             environment.stop));  // Opening migrates the database.
  return std::make_unique<StorageWork>(database, bucket, environment.stop, adopts);
}

cli::Json damage_json(const std::vector<StorageWork::Damage>& list) {
  cli::Json json = cli::Json::array();
  for (const auto& damage : list) {
    json.push_back({{"name", damage.name}, {"key", damage.key}, {"cause", damage.cause}});
  }
  return json;
}

// Returns a line for each entry of the named list in the answer.
std::string damage_lines(const cli::Json& answer, const char* list) {
  std::string text;
  for (const cli::Json& damage : cli::list_at(answer, list)) {
    const std::string key = cli::text_at(damage, "key");
    text += fmt::format("{}: {} in {}: {}\n", list, cli::text_at(damage, "name"),
                        key.empty() ? "the database" : key, cli::text_at(damage, "cause"));
  }
  return text;
}

std::string describe_moved(const cli::Json& answer, std::size_t /*width*/) {
  return damage_lines(answer, "left") +
         fmt::format("Moved {} files with {}.\n", cli::count_text(answer.at("files").get<double>()),
                     cli::bytes_text(answer.at("bytes").get<double>()));
}

std::string describe_checked(const cli::Json& answer, std::size_t /*width*/) {
  std::string text = damage_lines(answer, "missing") + damage_lines(answer, "damaged");
  for (const char* list : {"unknown", "unfinished"}) {
    for (const cli::Json& key : cli::list_at(answer, list)) {
      text += fmt::format("{}: {}\n", list, key.dump(-1, ' ', true));
    }
  }
  for (const cli::Json& key : cli::list_at(answer, "removed_keys")) {
    text += fmt::format("removed: {}\n", key.dump());
  }
  const auto count = [&](const char* name) {
    return cli::count_text(answer.at(name).get<double>());
  };
  return text + fmt::format(
                    "Checked {}: {} files in object storage, {} in the database. {} are being "
                    "written; {} unknown ones were removed.\n",
                    cli::bytes_text(answer.at("bytes").get<double>()), count("in_s3"),
                    count("in_database"), count("being_written"), count("removed"));
}

base::Status move_files(const StorageOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto work, open_work(options, environment));
  const auto place =
      options.to == "s3" ? StorageWork::Place::objects : StorageWork::Place::database;
  ZKP_TRY(const auto moved, work->move(place, [](const std::string& name, std::uint64_t bytes) {
    fmt::print(stderr, "Moved {} ({})\n", name, cli::bytes_text(static_cast<double>(bytes)));
  }));
  cli::print_answer(
      options.format,
      {{"files", moved.files}, {"bytes", moved.bytes}, {"left", damage_json(moved.left)}},
      describe_moved);
  if (moved.left.empty()) return {};
  return base::Error{
      base::ErrorCode::data_loss,
      fmt::format("{} files could not be read, and stay where they are. `zkp storage "
                  "repair FILE` stores a damaged one again",
                  moved.left.size())};
}

base::Status check_files(const StorageOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto work, open_work(options, environment));
  ZKP_TRY(const auto checked, work->check({.reads = !options.quick,
                                           .removes = options.remove_unknown,
                                           .is_forced = options.force}));
  cli::print_answer(options.format,
                    {{"in_s3", checked.in_objects},
                     {"in_database", checked.in_database},
                     {"bytes", checked.bytes},
                     {"missing", damage_json(checked.missing)},
                     {"damaged", damage_json(checked.damaged)},
                     {"unknown", checked.unknown},
                     {"unfinished", checked.unfinished},
                     {"being_written", checked.being_written},
                     {"removed", checked.removed.size()},
                     {"removed_keys", checked.removed}},
                    describe_checked);
  ZKP_CHECK(checked.relation);
  if (checked.is_removal_refused) {
    return base::Error{
        base::ErrorCode::failed_precondition,
        fmt::format("nothing was removed, because {}. Is it the right database, with the newest "
                    "backup? If so, --force deletes the unknown objects named zkp-*",
                    checked.unknown_bytes > checked.bytes_in_objects
                        ? "the database knows less than half of the bucket"
                        : "the bucket lacks files of the database")};
  }
  if (checked.in_objects > 0 && checked.missing.size() == checked.in_objects) {
    return base::Error{base::ErrorCode::data_loss,
                       "the bucket has none of the database's objects. Check --s3-url and its "
                       "prefix. If they are right, copy the objects back from a backup, or store "
                       "them again: `zkp storage repair FILE`"};
  }
  if (!checked.missing.empty() || !checked.damaged.empty()) {
    return base::Error{base::ErrorCode::data_loss,
                       "files are missing or damaged. Copy their objects back from a backup, or "
                       "store them again: `zkp storage repair FILE`. A part of an upload needs no "
                       "repair: its task fails, or its client sends it again"};
  }
  if (checked.unknown.empty() && checked.unfinished.empty()) return {};
  return base::Error{
      base::ErrorCode::failed_precondition,
      "the bucket has objects or uploads that this database does not know. If no "
      "other network uses this --s3-url, --remove-unknown deletes those named zkp-*"};
}

base::Status repair_files(const StorageOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto work, open_work(options, environment));
  for (const std::string& path : options.files) {
    ZKP_TRY(const auto file, base::MappedFile::open(path));
    const auto digest = work->repair(file.bytes());
    if (!digest.ok()) {
      return base::Error{digest.error().code, fmt::format("{}: {}", path, digest.error().message)};
    }
    fmt::print("Stored {} again.\n", *digest);
  }
  return {};
}

base::Status adopt_bucket(const StorageOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto work, open_work(options, environment, true));
  ZKP_CHECK(work->take_bucket());
  fmt::print("The bucket belongs to this database. `zkp storage check` compares them.\n");
  return {};
}

void declare_storage(CLI::App& command, StorageOptions& options) {
  cluster::settings::add_database_setting(command, options.database);
  cluster::settings::add_unverified_database_switch(command, options.allows_unverified_database);
  cluster::settings::add_bucket_settings(command, options.storage);
  cli::add_insecure_switch(command, options.insecure);
}

void declare_move(CLI::App& command, StorageOptions& options) {
  command.add_option("--to", options.to, "Where the files go")
      ->check(CLI::IsMember({"s3", "database"}))
      ->capture_default_str();
  cli::add_answer_format(command, options.format);
  declare_storage(command, options);
}

void declare_check(CLI::App& command, StorageOptions& options) {
  command.add_flag("--quick", options.quick, "Compare only the sizes of objects, and read nothing");
  command.add_flag(
      "--remove-unknown", options.remove_unknown,
      "Delete the objects and multipart uploads named zkp-* that the database does not "
      "know, such as those that are newer than a restored backup. Without it, they are only "
      "listed");
  command.add_flag("--force", options.force,
                   "With --remove-unknown: also if the unknown objects are most of the bucket, or "
                   "files are missing");
  cli::add_answer_format(command, options.format);
  declare_storage(command, options);
}

void declare_repair(CLI::App& command, StorageOptions& options) {
  command.add_option("file", options.files, "The original of a missing or damaged file")
      ->required();
  declare_storage(command, options);
}

}  // namespace

void add_storage_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group =
      cli::add_command_group(app, cli::kStorageCommand.name, cli::kStorageCommand.description);
  cli::add_command<StorageOptions>(
      *group, chosen, "move", "Move all files to object storage or back, while the network serves",
      declare_move, move_files);
  cli::add_command<StorageOptions>(
      *group, chosen, "check", "Find missing, damaged and unknown objects, and unfinished uploads",
      declare_check, check_files);
  cli::add_command<StorageOptions>(*group, chosen, "repair",
                                   "Restore missing or damaged files of circuits from originals",
                                   declare_repair, repair_files);
  cli::add_command<StorageOptions>(
      *group, chosen, "adopt", "Give the bucket to this database, unless a running network uses it",
      declare_storage, adopt_bucket);
}

}  // namespace zkp::apps
