#include "cluster/gateway/tasks/witness_stream.h"

#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/witness_size.h"

namespace zkp::cluster::gateway {

base::Status WitnessStream::begin(std::string_view task, statement::InputKind kind) {
  ZKP_TRY(task_, parse_witness_task(task, kind, circuits_));
  ZKP_TRY(auto begun,
          uploads_.begin(circuits_.caller, {.kind = name_of(kind), .circuit = task_.circuit}));
  upload_ = std::move(begun.upload);
  has_begun_ = true;
  return {};
}

base::Status WitnessStream::store(base::ByteView part, bool is_last) {
  hashed_.update(part);
  if (!upload_) return {};
  const base::Status fits =
      check_witness_size(task_.circuit, upload_->kind, upload_->parts.size_bytes + part.size());
  if (!fits.ok()) return in_member("/" + upload_->kind, fits.error());
  if (first_part_.empty()) first_part_ = base::SecretBytes::copy_of(part);
  return uploads_.put_streamed(circuits_.caller, *upload_, part, is_last);
}

base::Status WitnessStream::drain(base::GrowingSecret<std::uint8_t>& bytes) {
  const std::size_t part_bytes = uploads_.part_bytes();
  base::ByteView rest = bytes.reveal();
  for (; rest.size() > part_bytes; rest = rest.subspan(part_bytes)) {
    ZKP_CHECK(store(rest.first(part_bytes), false));
  }
  base::GrowingSecret<std::uint8_t> left;
  left.append(rest);
  bytes = std::move(left);
  return {};
}

base::Status WitnessStream::finish(base::GrowingSecret<std::uint8_t>& bytes) {
  ZKP_CHECK(drain(bytes));
  ZKP_CHECK(store(bytes.reveal(), true));
  digest_ = hashed_.finish();
  return {};
}

base::Result<ProofRequest> WitnessStream::request() const {
  // Only now does the size show whether the file is complete.
  const auto expected =
      circuits_.checker.expected_of_beginning({task_.circuit.id, task_.kind}, first_part_.reveal(),
                                              upload_->parts.size_bytes, key_of(task_.circuit));
  if (!expected.ok()) return in_member("/" + upload_->kind, expected.error());
  return request_with_upload(task_, *upload_);
}

// If this fails, the upload expires.
void WitnessStream::discard() {
  if (upload_) (void)uploads_.remove(*upload_);
}

}  // namespace zkp::cluster::gateway
