#include "ceremony/server/admission.h"

#include <utility>

#include <boost/asio/ip/address.hpp>
#include <fmt/format.h>

#include "base/log/log.h"
#include "base/text/host.h"
#include "ceremony/record/limits.h"
#include "io/http/client_address.h"

namespace zkp::ceremony::server {
namespace {

constexpr std::size_t kMaxAddresses = 20'000;

base::Error too_many(const std::string& text) {
  return {base::ErrorCode::resource_exhausted, text};
}

}  // namespace

base::Result<std::unique_ptr<Admission>> Admission::open(const Folder& folder, Options options) {
  std::unique_ptr<Admission> admission(new Admission(folder, std::move(options)));
  ZKP_CHECK(admission->read_if_changed());
  return admission;
}

base::Status Admission::read_if_changed() {
  const auto file =
      base::status_of(folder_.private_path() / kInvitationsFile).value_or(base::FileStatus());
  if (read_file_ && file.is_same_file(*read_file_) && file.modified == read_file_->modified &&
      file.size_bytes == read_file_->size_bytes) {
    return {};
  }
  read_file_ = file;
  ZKP_TRY(Invitations read, read_invitations(folder_.private_path()));
  for (const auto& [contributor, name] : std::exchange(invitations_, std::move(read))) {
    if (!invitations_.contains(contributor)) revoked_.insert(contributor);
  }
  return {};
}

void Admission::follow_invitations() {
  if (const base::Status read = read_if_changed(); !read.ok()) {
    base::log_error("The earlier invitations stay valid: {}", read.error().message);
  }
}

bool Admission::is_admitted(const std::string& contributor) {
  const std::lock_guard lock(mutex_);
  follow_invitations();
  const bool needs_invitation = !options_.is_open && options_.login_header.empty();
  return invitations_.contains(contributor) ||
         (!needs_invitation && !revoked_.contains(contributor));
}

base::Status Admission::count_request(const std::string& address, Time now) {
  if (address.empty()) return {};
  const std::lock_guard lock(mutex_);
  if (now - second_ >= std::chrono::seconds(1) || requests_.size() > kMaxAddresses) {
    second_ = now;
    requests_.clear();
  }
  if (++requests_[address] <= kMaxRequestsPerSecond) return {};
  return too_many(
      fmt::format("more than {} requests in a second from your address", kMaxRequestsPerSecond));
}

base::Status Admission::count_stranger(const std::string& id, const std::string& address,
                                       Time now) {
  if (address.empty()) return {};
  if (now - hour_ >= std::chrono::hours(1) || strangers_.size() > kMaxAddresses) {
    hour_ = now;
    strangers_.clear();
  }
  std::set<std::string>& ids = strangers_[address];
  if (ids.size() >= options_.max_per_address && !ids.contains(id)) {
    return too_many(
        fmt::format("{} contributors have come from your address in this hour, which is the limit",
                    options_.max_per_address));
  }
  ids.insert(id);
  return {};
}

base::Result<Participant> Admission::identify(const Credentials& credentials, Time now) {
  const auto denied = [](const char* text) {
    return base::Error{base::ErrorCode::permission_denied, text};
  };
  if (!credentials.session.empty() && !is_token(credentials.session)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want a session of 32 hexadecimal digits"};
  }
  Participant caller{.id = contributor_of(credentials.token),
                     .session = std::string(credentials.session)};
  const std::lock_guard lock(mutex_);
  follow_invitations();
  if (const auto invitation = invitations_.find(caller.id); invitation != invitations_.end()) {
    caller.fixed_name = invitation->second;
  } else if (!options_.login_header.empty()) {
    if (credentials.login.empty()) return denied("you have no invitation, and are not logged in");
    ZKP_CHECK(check_contributor_name(credentials.login));
    caller.id = folder_.contributor_of_login(credentials.login);
    caller.fixed_name = credentials.login;
  } else if (!is_token(credentials.token)) {
    return denied(options_.is_open ? "want X-Invitation with 32 random hexadecimal digits"
                                   : "you need an invitation. Was the link copied to its end?");
  } else if (!options_.is_open || revoked_.contains(caller.id)) {
    return denied("this ceremony does not know your invitation, or it was revoked");
  } else {
    ZKP_CHECK(count_stranger(caller.id, credentials.address, now));
  }
  return caller;
}

std::string address_of(const Sender& sender) {
  namespace ip = boost::asio::ip;
  const std::string_view text =
      sender.forwarded_for.substr(sender.forwarded_for.find_last_of(", ") + 1);
  const auto parts = base::parse_host_port(text, 0);  // Some proxies add the port.
  boost::system::error_code error;
  ip::address address = ip::make_address(parts ? parts->host : std::string(text), error);
  if (error) address = ip::make_address(std::string(sender.peer), error);
  address = io::http::client_of(address);
  return address.is_loopback() ? "" : address.to_string();
}

}  // namespace zkp::ceremony::server
