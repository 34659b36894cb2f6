#include "cluster/rpc/tls.h"

#include <cstdlib>
#include <mutex>
#include <string_view>

#include <fmt/format.h>
#include <grpc/grpc_security_constants.h>
#include <grpcpp/security/auth_metadata_processor.h>
#include <grpcpp/security/tls_certificate_provider.h>
#include <grpcpp/security/tls_certificate_verifier.h>
#include <grpcpp/security/tls_credentials_options.h>

#include "io/certificates/authority.h"
#include "zkp/v1/administration.grpc.pb.h"
#include "zkp/v1/worker.grpc.pb.h"

namespace zkp::cluster::rpc {
namespace {

using io::certificates::RejectionLog;
using io::certificates::Role;

constexpr unsigned kReadFilesEverySeconds = 1;

std::string_view view(grpc::string_ref text) { return {text.data(), text.size()}; }

// gRPC has no setting for the oldest version of TLS that it accepts, but one for the cipher suites
// of TLS 1.2. This suite needs a pre-shared key, and there is none. So only TLS 1.3 works.
void require_tls_1_3() {
  static std::once_flag once;
  std::call_once(once, [] { ::setenv("GRPC_SSL_CIPHER_SUITES", "PSK-AES256-GCM-SHA384", 1); });
}

// Checks the peer's certificate after a handshake, in which gRPC has checked that the peer holds
// its private key. gRPC's own checks are off, because they do not say why they fail.
class PeerVerifier final : public grpc::experimental::ExternalCertificateVerifier {
 public:
  // If `wanted` is set, only that role is accepted. `rejections` may be null.
  PeerVerifier(Certificates own, std::optional<Role> wanted,
               std::shared_ptr<RejectionLog> rejections)
      : own_(std::move(own)), wanted_(wanted), rejections_(std::move(rejections)) {}

  bool Verify(grpc::experimental::TlsCustomVerificationCheckRequest* request,
              std::function<void(grpc::Status)> /*callback*/, grpc::Status* result) override {
    const std::string reason = find_problem(view(request->peer_cert()));
    if (!reason.empty()) {
      if (rejections_ != nullptr) rejections_->add(reason);
      *result = grpc::Status(grpc::StatusCode::UNAUTHENTICATED, reason);
    }
    return true;  // The check has finished synchronously.
  }
  void Cancel(grpc::experimental::TlsCustomVerificationCheckRequest* /*request*/) override {}

 private:
  [[nodiscard]] std::string find_problem(std::string_view certificate) const {
    const auto peer = io::certificates::verify_peer(certificate, *own_->current());
    if (!peer.ok()) return peer.error().message;
    if (!wanted_ || peer->role == *wanted_) return "";
    return fmt::format("want a {}, got {}", name_of(*wanted_), to_uri(*peer));
  }

  const Certificates own_;
  const std::optional<Role> wanted_;
  const std::shared_ptr<RejectionLog> rejections_;
};

// Coordinators may call Describe, because they query each other before they transfer leadership.
bool may_call(Role role, std::string_view call) {
  static const std::string work = fmt::format("/{}/", v1::Coordinator::service_full_name());
  static const std::string administration =
      fmt::format("/{}/", v1::Administration::service_full_name());
  switch (role) {
    case Role::worker:
      return call.starts_with(work);
    case Role::operator_:
      return call.starts_with(administration);
    case Role::gateway:
    case Role::coordinator:
      return call == administration + "Describe";
  }
  return false;
}

std::optional<io::certificates::Identity> identity_in(const grpc::AuthContext& context) {
  for (const grpc::string_ref& uri : context.FindPropertyValues(GRPC_PEER_URI_PROPERTY_NAME)) {
    const auto identity = io::certificates::parse_uri(view(uri));
    if (identity.ok()) return *identity;
  }
  return std::nullopt;
}

class CallPermissions final : public grpc::AuthMetadataProcessor {
 public:
  explicit CallPermissions(std::shared_ptr<RejectionLog> rejections)
      : rejections_(std::move(rejections)) {}

  [[nodiscard]] bool IsBlocking() const override { return false; }
  grpc::Status Process(const InputMetadata& metadata, grpc::AuthContext* context,
                       OutputMetadata* /*consumed*/, OutputMetadata* /*response*/) override {
    const auto path = metadata.find(":path");
    const std::string_view call = path == metadata.end() ? "" : view(path->second);
    const std::optional<io::certificates::Identity> caller = identity_in(*context);
    if (caller && may_call(caller->role, call)) return grpc::Status::OK;
    const std::string reason = fmt::format("the certificate of {} does not allow this call",
                                           caller ? to_uri(*caller) : "an unknown client");
    rejections_->add(reason);
    return {grpc::StatusCode::PERMISSION_DENIED, reason};
  }

 private:
  const std::shared_ptr<RejectionLog> rejections_;
};

}  // namespace

std::shared_ptr<grpc::ChannelCredentials> channel_credentials(const Certificates& certificates) {
  if (certificates == nullptr) return grpc::InsecureChannelCredentials();
  require_tls_1_3();
  const auto own = certificates->current();
  grpc::experimental::TlsChannelCredentialsOptions options;
  // PeerVerifier checks the server. But without any root, gRPC insists on the machine's public CAs.
  options.watch_root_certs();
  options.set_certificate_provider(
      std::make_shared<grpc::experimental::StaticDataCertificateProvider>(
          own->certificate_pem, std::vector<grpc::experimental::IdentityKeyCertPair>{
                                    {.private_key = base::to_string(own->key_pem.reveal()),
                                     .certificate_chain = own->certificate_pem}}));
  options.watch_identity_key_cert_pairs();
  options.set_verify_server_certs(false);
  options.set_check_call_host(false);
  options.set_certificate_verifier(
      grpc::experimental::ExternalCertificateVerifier::Create<PeerVerifier>(
          certificates, Role::coordinator, nullptr));
  return grpc::experimental::TlsCredentials(options);
}

std::shared_ptr<grpc::ServerCredentials> server_credentials(
    const Certificates& certificates, const std::shared_ptr<RejectionLog>& rejections) {
  if (certificates == nullptr) return grpc::InsecureServerCredentials();
  require_tls_1_3();
  const std::filesystem::path& folder = certificates->path();
  grpc::experimental::TlsServerCredentialsOptions options(
      std::make_shared<grpc::experimental::FileWatcherCertificateProvider>(
          folder / io::certificates::kKeyFile, folder / io::certificates::kCertificateFile,
          kReadFilesEverySeconds));
  options.watch_identity_key_cert_pairs();
  options.set_cert_request_type(GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_BUT_DONT_VERIFY);
  options.set_certificate_verifier(
      grpc::experimental::ExternalCertificateVerifier::Create<PeerVerifier>(
          certificates, std::nullopt, rejections));
  auto credentials = grpc::experimental::TlsServerCredentials(options);
  credentials->SetAuthMetadataProcessor(std::make_shared<CallPermissions>(rejections));
  return credentials;
}

std::optional<io::certificates::Identity> caller_of(const grpc::ServerContextBase& context) {
  const auto authentication = context.auth_context();
  return authentication == nullptr ? std::nullopt : identity_in(*authentication);
}

}  // namespace zkp::cluster::rpc
