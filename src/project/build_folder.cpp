#include "project/build_folder.h"

#include <cerrno>
#include <thread>

#include <nlohmann/json.hpp>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/new_file.h"
#include "base/os/system_random.h"

namespace zkp::project {
namespace {

namespace fs = std::filesystem;

// Their names begin with a dot, which that of no circuit does.
constexpr const char *kLockFile = ".zkp-build", *kRecordFile = ".record.json",
                     *kScratch = ".scratch";

base::Status make_folders(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  return error ? base::file_error(folder, "make the folder", error.value()) : base::Status();
}

// Unlike remove_all(), this needs only the calls that WebAssembly has too.
void remove_tree(const fs::path& path) {
  std::error_code error;
  if (fs::is_directory(fs::symlink_status(path, error))) {
    for (fs::directory_iterator entry(path, error), end; !error && entry != end;
         entry.increment(error))
      remove_tree(entry->path());
  }
  fs::remove(path, error);
}

}  // namespace

base::Result<BuildFolder> BuildFolder::open(const fs::path& folder, const std::stop_token& stop,
                                            const std::function<void()>& on_waiting) {
  ZKP_CHECK(make_folders(folder));
  if (std::error_code error;
      !fs::is_empty(folder, error) && !fs::exists(folder / kLockFile, error)) {
    return base::Error{base::ErrorCode::conflict,
                       folder.string() +
                           " has files that no build has made. Name another folder "
                           "as `output` in zkp.toml"};
  }
  base::Descriptor lock =
      base::open_file(folder / kLockFile, base::Opening::update, base::kPublicFileMode);
  if (lock.get() < 0) return base::file_error(folder, "build in the folder", errno);
  for (bool has_waited = false; !base::try_lock(lock); has_waited = true) {
    if (errno != EWOULDBLOCK) return base::file_error(folder / kLockFile, "lock", errno);
    if (stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
    if (!has_waited) on_waiting();
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  if (!base::status_of(folder / ".gitignore"))
    ZKP_CHECK(base::write_file(folder / ".gitignore", base::as_bytes("*\n")));
  return BuildFolder(folder, std::move(lock));
}

BuildFolder::BuildFolder(fs::path folder, base::Descriptor lock)
    : folder_(std::move(folder)), lock_(std::move(lock)) {
  const auto text = base::read_file(folder_ / kRecordFile);
  const auto stored = nlohmann::json::parse(text.ok() ? *text : "", nullptr, false);
  if (stored.is_object() && std::ranges::all_of(stored, &nlohmann::json::is_string))
    stored.get_to(record_);
}

BuildFolder::~BuildFolder() {
  if (lock_.get() >= 0) remove_tree(folder_ / kScratch);
}

base::Result<std::string> BuildFolder::digest_of(const fs::path& file) {
  // A file system's clock may advance in steps of two seconds, so a file that has just changed could
  // change again and keep its stamp.
  constexpr std::chrono::seconds kClockStep{2};
  constexpr std::uint64_t kMinBytesToRemember = 64 << 10;
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::string key = "file " + fs::absolute(file).lexically_normal().string();
  const std::string stamp = base::stamp_of({file});
  if (const auto known = record_.find(key);
      known != record_.end() && known->second.starts_with(stamp))
    return known->second.substr(stamp.size());

  ZKP_TRY(const auto opened, base::File::open(file));
  base::Sha256Stream hash;
  base::Bytes piece(kMinBytesToRemember);
  for (std::uint64_t offset = 0;; offset += piece.size()) {
    ZKP_TRY(const std::size_t size, opened.read(offset, piece));
    hash.update(base::ByteView(piece).first(size));
    if (size < piece.size()) break;
  }
  std::string digest = base::digest_name(hash.finish());
  const auto status = base::status_of(file);
  if (status && status->size_bytes >= kMinBytesToRemember &&
      std::max(status->changed, status->modified) + kClockStep < now)
    remember(key, stamp + digest);
  return digest;
}

std::string BuildFolder::fingerprint_of(const Step& step) {
  std::string text = step.recipe;
  for (const fs::path& result : step.results) {
    const auto digest = digest_of(result);
    if (!digest.ok()) return "";
    text += *digest;
  }
  return base::digest_name(base::sha256(base::as_bytes(text)));
}

base::Result<std::string> BuildFolder::run(const Step& step,
                                           const std::function<base::Result<std::string>()>& make) {
  const std::string key = "step " + step.name;
  if (const auto done = record_.find(key); done != record_.end()) {
    const std::string fingerprint = fingerprint_of(step);
    if (!fingerprint.empty() && done->second.starts_with(fingerprint))
      return done->second.substr(fingerprint.size());
  }
  for (const fs::path& result : step.results) {
    ZKP_CHECK(make_folders(result.parent_path()));
    ZKP_CHECK(base::remove_unfinished_files(result.parent_path()));
  }
  ZKP_TRY(std::string note, make());
  remember(key, fingerprint_of(step) + note);
  ZKP_CHECK(save());
  return note;
}

base::Result<fs::path> BuildFolder::scratch_folder() {
  std::error_code ignored;
  remove_tree(folder_ / kScratch);
  base::SystemRandom random;
  const fs::path folder = folder_ / kScratch / base::random_id(random);
  ZKP_CHECK(make_folders(folder));
  return fs::canonical(folder, ignored);
}

void BuildFolder::remember(const std::string& key, std::string value) {
  record_[key] = std::move(value);
  is_saved_ = false;
}

base::Status BuildFolder::save() {
  if (std::exchange(is_saved_, true)) return {};
  const std::string text =
      nlohmann::json(record_).dump(1, ' ', false, nlohmann::json::error_handler_t::replace);
  ZKP_CHECK(base::remove_unfinished_files(folder_));
  return base::write_file(folder_ / kRecordFile, base::as_bytes(text));
}

}  // namespace zkp::project
