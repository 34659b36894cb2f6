#include "apps/zkp/shared/witness_sources.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace zkp::apps {
namespace {

using prover::tools::explain::SourceFile;
using SourcePaths = std::vector<std::filesystem::path>;

constexpr int kMaxLevelsUp = 5;
constexpr std::size_t kMaxSourceFiles = 2000;

void add_once(SourcePaths& paths, const std::filesystem::path& path) {
  const std::filesystem::path normal = (path / ".").lexically_normal();
  if (std::ranges::count(paths, normal) == 0) paths.push_back(normal);
}

// Returns the folders of the files, the working folder and their parents, nearest first.
SourcePaths folders_around(const std::vector<std::string>& files) {
  SourcePaths starts, folders;
  for (const std::string& file : files) starts.push_back(std::filesystem::path(file).parent_path());
  starts.emplace_back(".");
  for (int level = 0; level <= kMaxLevelsUp; ++level) {
    for (std::filesystem::path& start : starts) {
      add_once(folders, start);
      start /= "..";
    }
  }
  return folders;
}

// Returns whether `source` was changed after one of circom's outputs.
bool is_newer_than_any(const std::filesystem::path& source,
                       const std::vector<std::string>& outputs) {
  std::error_code error;
  const auto written = std::filesystem::last_write_time(source, error);
  return !error && std::ranges::any_of(outputs, [&](const std::string& output) {
    const auto compiled = std::filesystem::last_write_time(output, error);
    return !error && written > compiled;
  });
}

class SourceFinder {
 public:
  SourceFinder(const SourceArguments& arguments, const std::vector<std::string>& outputs)
      : outputs_(outputs) {
    for (const std::string& library : arguments.libraries) add_once(libraries_, library);
    std::vector<std::string> known = outputs;
    if (!arguments.main_file.empty()) known.insert(known.begin(), arguments.main_file);
    for (const std::filesystem::path& folder : folders_around(known)) {
      for (const char* below : {".", "circuits", "src", "circom", "circuits/main", "test/circuits"})
        add_once(own_, folder / below);
      for (const char* below : {"node_modules", "node_modules/circomlib/circuits"}) {
        add_once(libraries_, folder / below);
      }
    }
    folders_ = own_;
    folders_.insert(folders_.end(), libraries_.begin(), libraries_.end());
  }

  [[nodiscard]] const std::vector<SourceFile>& files() const { return files_; }
  [[nodiscard]] std::vector<SourceFile> take_files() && { return std::move(files_); }

  // Returns whether the file can be read.
  bool add(const std::filesystem::path& path) {
    if (files_.size() == kMaxSourceFiles) return false;
    const std::filesystem::path normal = path.lexically_normal();
    auto text = base::read_file(normal, SourceFile::kMaxBytes);
    if (!text.ok()) return false;
    // A file can be reached by several paths, and a project can have copies of a library.
    if (hashes_.insert(std::hash<std::string>()(*text)).second) {
      files_.emplace_back(normal.string(), *std::move(text), is_newer_than_any(normal, outputs_));
    }
    return true;
  }

  void add_main_file(const std::vector<std::string>& outputs) {
    for (const std::filesystem::path& folder : folders_) {
      for (const std::string& output : outputs) {
        const std::string name = std::filesystem::path(output).filename().string();
        // Cutting at the first dot handles names such as NAME.sym.gz.
        for (const std::size_t end : {name.rfind('.'), name.find('.')}) {
          if (add(folder / (name.substr(0, end) + ".circom"))) return;
        }
        // hardhat-zkit puts the outputs into a folder with the name of the source file.
        const auto parent = std::filesystem::path(output).parent_path().filename();
        if (parent.extension() == ".circom" && add(folder / parent)) return;
      }
    }
  }

  void add_includes() {
    for (; followed_ < files_.size(); ++followed_) {
      const SourceFile& file = files_[followed_];  // add() invalidates this reference.
      const auto folder = std::filesystem::path(file.path()).parent_path();
      for (const std::string& name : std::vector(file.includes().begin(), file.includes().end())) {
        const auto is_in = [&](const std::filesystem::path& other) { return add(other / name); };
        if (!name.ends_with(".circom") || is_in(folder)) continue;
        if (std::ranges::none_of(libraries_, is_in)) (void)std::ranges::any_of(own_, is_in);
      }
    }
  }

  void add_all_in_folders() {
    for (const std::filesystem::path& folder : folders_) {
      std::error_code error;
      std::set<std::filesystem::path> paths;
      for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
           entry.increment(error)) {
        if (entry->path().extension() == ".circom") paths.insert(entry->path());
      }
      for (const std::filesystem::path& path : paths) add(path);
    }
  }

 private:
  std::vector<std::string> outputs_;
  SourcePaths own_, libraries_, folders_;
  std::vector<SourceFile> files_;
  std::set<std::size_t> hashes_;
  std::size_t followed_ = 0;  // The includes of this many files have been added.
};

}  // namespace

std::string find_sym_file(const std::string& wasm) {
  const std::filesystem::path beside = with_extension(wasm, "sym");
  const auto above = (beside.parent_path() / ".." / beside.filename()).lexically_normal();
  return (!base::File::open(beside).ok() && base::File::open(above).ok() ? above : beside).string();
}

void declare_sources(CLI::App& command, SourceArguments& arguments) {
  command
      .add_option("--circom", arguments.main_file,
                  "The circuit's main source file (default: NAME.circom near the other files)")
      ->type_name("FILE");
  command
      .add_option("-l,--library", arguments.libraries,
                  "A folder with included files, as for circom")
      ->type_name("FOLDER")
      ->allow_extra_args(false);
}

base::Status check_sources(const SourceArguments& arguments) {
  if (!arguments.main_file.empty()) ZKP_CHECK(base::File::open(arguments.main_file));
  for (const std::string& library : arguments.libraries) {
    std::error_code error;
    if (!std::filesystem::is_directory(library, error)) {
      cli::warn({library, "there is no such folder, so -l has no effect"});
    }
  }
  return {};
}

prover::tools::FindSources source_finder(SourceArguments arguments,
                                         std::vector<std::string> outputs) {
  return [arguments = std::move(arguments), outputs = std::move(outputs)](const std::string& file,
                                                                          std::uint32_t line) {
    SourceFinder finder(arguments, outputs);
    if (arguments.main_file.empty() || !finder.add(arguments.main_file)) {
      finder.add_main_file(outputs);
    }
    if (file.ends_with(".circom")) finder.add(file);  // Programs of circom 0.5 contain the path.
    // Without the main file, only the name of a template and a line can tell which file is meant.
    if (finder.files().empty() && line != 0) finder.add_all_in_folders();
    finder.add_includes();
    return std::move(finder).take_files();
  };
}

}  // namespace zkp::apps
