#include "cli/output_files/kept_contributions.h"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <optional>
#include <thread>

#include "base/hex.h"
#include "base/os/file_calls.h"
#include "files/user_file.h"
#include "prover/circom/formats/generic/container.h"
#include "prover/circom/formats/generic/digest.h"

namespace zkp::cli {
namespace {

namespace circom = prover::circom;

void (*tell_of_kept_file)(const std::filesystem::path&, const std::filesystem::path&) = nullptr;

// A long name is shortened, but stays different from all others.
std::filesystem::path with_suffix(const std::filesystem::path& path, const std::string& suffix) {
  constexpr std::size_t kMaxNameBytes = 220;
  std::string name = path.filename().string();
  if (name.size() > kMaxNameBytes) {
    const circom::Digest digest = circom::digest_of(base::as_bytes(name));
    name.resize(kMaxNameBytes - 8);
    name += base::to_hex(std::span(digest).first(4));
  }
  return path.parent_path() / (name + suffix);
}

// Returns false for a file that is damaged, compressed, or of another kind.
bool lists_no_contribution(base::ByteView file) {
  constexpr std::size_t kHashBytes = 64, kCountBytes = 4;
  if (const auto ptau = circom::Container::parse(file, circom::kPtauFile); ptau.ok())
    return ptau->section(7, kCountBytes).ok();
  const auto zkey = circom::Container::parse(file, circom::kZkeyFile);
  if (!zkey.ok()) return false;
  const auto protocol = circom::zkey_protocol(*zkey);
  const bool is_compact = zkey->section(16).ok() && !zkey->section(4).ok();  // Its .zkey has them.
  return (protocol.ok() && *protocol != circom::kGroth16Key) ||
         zkey->section(10, kHashBytes + kCountBytes).ok() || is_compact;
}

// A response of `powersoftau challenge contribute` has no header. For 2^k powers, it has a hash of
// 64 bytes, and as many bytes as 6 * 2^k + 25 compressed points of G1.
bool has_size_of_response(std::uint64_t size_bytes) {
  return std::ranges::any_of(std::array<std::uint64_t, 2>{32, 48}, [&](std::uint64_t point_bytes) {
    const std::uint64_t of_powers = size_bytes - 64 - 25 * point_bytes;
    return of_powers % (6 * point_bytes) == 0 && std::has_single_bit(of_powers / (6 * point_bytes));
  });
}

bool may_have_contributions(files::Kind kind, std::uint64_t size_bytes) {
  using enum files::Kind;
  return kind == zkey || kind == ptau || kind == bellman_parameters ||
         ((kind == unknown || kind == curve_points) && has_size_of_response(size_bytes));
}

// Returns the end of the name under which the old file must stay, or nothing if it may go.
base::Result<std::optional<std::string>> suffix_to_keep(const std::filesystem::path& path,
                                                        const MapNewFile& map_new) {
  const std::optional<std::string> none;
  ZKP_TRY(const base::MappedFile old_file, base::MappedFile::open(path));
  if (lists_no_contribution(old_file.bytes())) return none;
  const circom::Digest digest = circom::digest_of(old_file.bytes(), base::MappedFile::evict);
  const auto new_file = map_new();
  if (new_file.ok() && new_file->bytes().size() == old_file.bytes().size() &&
      circom::digest_of(new_file->bytes(), base::MappedFile::evict) == digest) {
    return none;
  }
  return std::optional(".replaced-" + base::to_hex(std::span(digest).first(8)));
}

}  // namespace

void on_kept_file(decltype(tell_of_kept_file) tell) { tell_of_kept_file = tell; }

base::Result<base::Descriptor> lock_if_continued(const std::filesystem::path& input,
                                                 const std::filesystem::path& output) {
  if (std::error_code missing; !std::filesystem::equivalent(input, output, missing))
    return base::Descriptor(-1);
  base::Descriptor file = base::open_file(output, base::Opening::read);
  // Without locks, as on some network file systems, the other command's result is kept as a file.
  if (file.get() < 0 || base::try_lock(file) || errno != EWOULDBLOCK) return file;
  return base::Error{base::ErrorCode::conflict,
                     output.string() + ": another command is changing it. Wait until that ends"};
}

ReplacementLock::ReplacementLock(const std::filesystem::path& path, std::chrono::seconds patience)
    : path_(with_suffix(path, ".replacing")) {
  const auto end = std::chrono::steady_clock::now() + patience;
  // Some file systems never show that two files are the same.
  constexpr int kMaxChanges = 200;
  for (int changes = 0; changes < kMaxChanges;) {
    file_ = base::open_file(path_, base::Opening::append, base::kPublicFileMode);
    if (file_.get() < 0) return;
    if (base::try_lock(file_)) {
      // The previous owner has removed its file, and this may be that one.
      const auto locked = base::status_of(file_.get()), named = base::status_of(path_);
      if (!locked || (named && named->is_same_file(*locked))) return;
      ++changes;
    } else if (errno != EWOULDBLOCK) {
      return;
    } else if (std::chrono::steady_clock::now() >= end) {
      is_busy_ = true;
      return;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
}

ReplacementLock::~ReplacementLock() {
  if (file_.get() >= 0 && !is_busy_) base::remove_name(path_);
}

base::Status keep_contributions(const std::filesystem::path& path, const MapNewFile& map_new,
                                const base::Descriptor& continued) {
  const auto old_file = base::status_of(path);
  const auto input = continued.get() < 0 ? std::nullopt : base::status_of(continued.get());
  if (!old_file || !old_file->is_regular || (input && input->is_same_file(*old_file))) return {};
  ZKP_TRY(const files::Kind kind, files::kind_of_file(path));
  if (!may_have_contributions(kind, old_file->size_bytes)) return {};
  ZKP_TRY(const auto suffix, suffix_to_keep(path, map_new));
  if (!suffix) return {};
  const std::filesystem::path kept = with_suffix(path, *suffix);
  std::error_code error;
  // With a link, the old file also keeps its own name if the new one cannot be saved.
  std::filesystem::create_hard_link(path, kept, error);
  if (error) std::filesystem::rename(path, kept, error);
  if (error) return base::file_error(kept, "create", error.value());
  if (tell_of_kept_file != nullptr) tell_of_kept_file(path, kept);
  return base::sync_folder(std::filesystem::absolute(kept, error).parent_path());
}

}  // namespace zkp::cli
