#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "io/s3/credential_source.h"
#include "io/s3/download.h"
#include "io/s3/endpoint.h"
#include "io/s3/signature.h"
#include "io/s3/xml.h"

namespace zkp::io::s3 {

// An S3 client for the objects below one Address, for programs that have credentials. Keys are
// relative to the address. A request that fails transiently is tried three times, and one whose
// temporary credentials are refused is repeated with new ones. Errors are a storage_error(), or
// `cancelled` after stop(). It is thread-safe. REQUIRES: all keys satisfy is_plain_name().
class Bucket {
 public:
  struct Options {
    std::shared_ptr<Endpoint> endpoint;
    bool is_virtual_host = false;   // Whether the bucket is in the URL's host, not in its path.
    bool is_style_guessed = false;  // If true, probe() also tries the other style.
    std::string region;
    std::shared_ptr<CredentialSource> credentials;
    std::chrono::milliseconds first_backoff{250};  // The first retry waits 1 to 2 times this long.
  };
  explicit Bucket(Options options);

  [[nodiscard]] const Endpoint& endpoint() const { return *options_.endpoint; }
  [[nodiscard]] bool renews_credentials() const { return options_.credentials->renews(); }
  // Cancels running and future calls.
  void stop() { stop_.request_stop(); }

  // Returns the number of retried writes. An earlier try may take effect even after a remove().
  [[nodiscard]] std::uint64_t repeated_writes() const { return repeated_writes_; }

  // Returns "BUCKET/PREFIX", which depends neither on the server's name nor on the URL's style.
  [[nodiscard]] std::string place() const;

  // Returns a signed query with which a reader that uses `address` can get this object for five
  // minutes, or until the credentials expire. Waits at most a second for credentials.
  [[nodiscard]] base::Result<std::string> signed_query(const Address& address,
                                                       const std::string& key) const;
  // Works like download(), but signs its own link, and resumes after errors.
  base::Status read(Download wanted, const Sink& sink);
  // Returns nothing if there is no such object.
  base::Result<std::optional<std::uint64_t>> size_bytes(const std::string& key);

  base::Status put(const std::string& key, base::ByteView bytes);
  // A missing object is not an error.
  base::Status remove(const std::string& key);

  // The marker is a text object that names the database which owns these objects. list() does not
  // show it. A missing marker reads as empty.
  base::Result<std::string> read_marker();
  base::Status write_marker(const std::string& text);

  // A multipart upload. ObjectWriter uses the following functions.
  struct Multipart {
    std::string key, id;
  };
  base::Result<Multipart> begin(const std::string& key);
  // Returns the part's ETag. Numbers begin at 1.
  base::Result<std::string> put_part(const Multipart& upload, std::size_t number,
                                     base::ByteView bytes);
  base::Status complete(const Multipart& upload, const std::vector<std::string>& etags);
  // Aborts all multipart uploads of this key.
  base::Status abort(const std::string& key);
  // Returns the unfinished multipart uploads whose key begins with `key_start`.
  base::Result<std::vector<Multipart>> unfinished(const std::string& key_start);

  // Calls `use` for each page of keys. Keys with a further '/' are left out, because they belong to
  // other addresses.
  base::Status list(const std::function<base::Status(const std::vector<std::string>&)>& use);
  // Returns the first thousand keys that begin with this text.
  base::Result<std::vector<std::string>> first_keys(const std::string& key_start);
  // Makes a small request that fails if the address, region, clock or credentials are wrong.
  base::Status probe();

 private:
  struct Call {
    const char* method;
    std::string path;
    Fields query = {};
    base::ByteView body = {};
    const char* answer = nullptr;        // The root element of a successful answer's XML.
    const char* ignored_code = nullptr;  // A refusal with this S3 code counts as a success.
    unsigned timeout_factor = 1;
  };
  struct Answer {
    S3Response response;
    Element xml;
  };
  struct Layout {
    std::string bucket_path;  // The path is "/BUCKET" or "/".
    std::string prefix;       // All keys begin with it. It is empty or ends with '/'.
  };
  [[nodiscard]] Layout layout_for(bool is_virtual_host) const;
  [[nodiscard]] Layout layout() const { return layout_for(is_virtual_host_); }
  base::Status probe_style(bool is_virtual_host);
  base::Result<std::vector<Multipart>> list_uploads(const std::string& key_start);
  [[nodiscard]] std::vector<std::string> keys_in(const Element& page) const;
  base::Result<Answer> call(const Call& call);
  base::Result<Answer> call_once(const Call& call, bool& is_transient);
  base::Result<Answer> send(const Call& call, const AccessKey& credentials, Refusal& refused);
  // with_credentials() calls such a request. If the request sets `refused` to a refusal that new
  // credentials may fix, it is repeated once with new ones.
  using SignedRequest = std::function<base::Status(const AccessKey&, Refusal& refused)>;
  base::Status with_credentials(const SignedRequest& request, bool& is_transient);
  [[nodiscard]] std::string sign_link(const AccessKey& credentials, const Address& address,
                                      const std::string& key) const;
  [[nodiscard]] bool pause_after(unsigned failures) const;
  [[nodiscard]] std::string path_of(const std::string& key) const;
  [[nodiscard]] Call listing(Fields query, const char* answer) const;

  const Options options_;
  std::atomic<bool> is_virtual_host_, is_style_guessed_;
  std::stop_source stop_;
  std::atomic<std::uint64_t> repeated_writes_ = 0;
};

}  // namespace zkp::io::s3
