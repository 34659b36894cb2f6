#include "bindings/c/handles.h"

#include <algorithm>

namespace zkp::bindings {
namespace {

using base::ErrorCode;

// Returns the sentinel that is used when a zkp_error cannot be allocated. It is never dereferenced.
zkp_error* out_of_memory_error() {
  alignas(zkp_error) static char place = 0;
  return reinterpret_cast<zkp_error*>(&place);
}

zkp_code code_of(ErrorCode code, zkp_code precondition_code) {
  switch (code) {
    case ErrorCode::invalid_argument:
    case ErrorCode::conflict:
    case ErrorCode::data_loss:
      return ZKP_INVALID_ARGUMENT;
    case ErrorCode::not_found:
      return ZKP_NOT_FOUND;
    case ErrorCode::unavailable:
    case ErrorCode::permission_denied:
      return ZKP_IO_ERROR;
    case ErrorCode::failed_precondition:
      return precondition_code;
    case ErrorCode::cancelled:
      return ZKP_CANCELLED;
    case ErrorCode::too_large:
    case ErrorCode::deadline_exceeded:
      return ZKP_LIMIT_EXCEEDED;
    case ErrorCode::resource_exhausted:
      return ZKP_OUT_OF_MEMORY;
    case ErrorCode::internal:
      break;
  }
  return ZKP_INTERNAL;
}

}  // namespace

zkp_error* to_handle(const base::Status& status, zkp_code precondition_code) noexcept {
  if (status.ok()) return nullptr;
  try {
    const base::Error& error = status.error();
    // The step that has noticed a cancellation means nothing to the caller.
    const bool is_cancelled = error.code == ErrorCode::cancelled;
    if (error.reason == base::Reason::unsafe_key && precondition_code != ZKP_DEVELOPMENT_KEY) {
      precondition_code = ZKP_UNSAFE_KEY;
    }
    return new zkp_error{code_of(error.code, precondition_code),
                         is_cancelled ? "the call was cancelled" : text_of(error), error.reason,
                         error.subject};
  } catch (const std::exception&) {
    return out_of_memory_error();
  }
}

base::Result<files::HeldFile> borrow(const void* data, std::size_t size_bytes, files::Kind kind,
                                     const char* name) {
  ZKP_CHECK(require(data, name));
  return files::HeldFile::borrow({static_cast<const std::uint8_t*>(data), size_bytes}, kind);
}

base::Result<files::HeldFile> borrow_json(const char* text, std::size_t size_bytes,
                                          base::Subject subject, const char* name) {
  return about(subject, borrow(text, size_bytes, files::Kind::json, name));
}

base::Result<statement::JsonProof> copy_proof(const char* proof_json, std::size_t proof_size,
                                              const char* public_json, std::size_t public_size) {
  using base::Subject;
  ZKP_TRY(const auto proof, borrow_json(proof_json, proof_size, Subject::proof, "proof_json"));
  ZKP_TRY(const auto signals,
          borrow_json(public_json, public_size, Subject::public_signals, "public_json"));
  return statement::JsonProof{std::string(proof.text()), std::string(signals.text())};
}

std::unique_ptr<zkp_buffer> buffer_of(base::ByteView bytes) {
  auto buffer = std::make_unique<zkp_buffer>(zkp_buffer{base::SecretBytes(bytes.size() + 1)});
  std::ranges::copy(bytes, buffer->bytes.reveal_mutable().begin());
  return buffer;
}

base::Status deliver(const statement::JsonProof& proof, zkp_buffer** proof_json,
                     zkp_buffer** public_json) {
  auto first = buffer_of(base::as_bytes(proof.proof_json));
  *public_json = buffer_of(base::as_bytes(proof.public_signals_json)).release();
  *proof_json = first.release();
  return {};
}

base::Result<prover::Job> job_of(const zkp_job* job) {
  ZKP_TRY(prover::Job context, default_job());
  if (job == nullptr) return context;
  if (job->stop.stop_requested()) return base::Error{ErrorCode::cancelled, "cancelled"};
  context.threads = job->threads;
  context.stop = job->stop.get_token();
  context.witness_time = job->limits.time;
  context.timing = job->timing.value_or(context.timing);
  if (job->log != nullptr) {
    context.log = [job](std::string_view line) {
      job->log(job->log_context, zkp_buffer_data(buffer_of(base::as_bytes(line)).get()),
               line.size());
    };
  }
  return context;
}

bool reduces_inputs(const zkp_job* job) {
  return job != nullptr && job->reduce_inputs ? *job->reduce_inputs : environment_reduces_inputs();
}

void warn(const zkp_job* job, const std::string& line) {
  if (job != nullptr && job->warning != nullptr)
    job->warning(job->warning_context, line.c_str(), line.size());
}

zkp_stage stage_of(prover::Stage stage) {
  if (stage == prover::Stage::key) return ZKP_STAGE_PREPARATION;
  return stage == prover::Stage::witness ? ZKP_STAGE_WITNESS : ZKP_STAGE_PROOF;
}

}  // namespace zkp::bindings

using zkp::bindings::out_of_memory_error;

const char* zkp_version() { return ZKP_VERSION; }

zkp_code zkp_error_code(const zkp_error* error) {
  if (error == out_of_memory_error()) return ZKP_OUT_OF_MEMORY;
  return error == nullptr ? ZKP_OK : error->code;
}

const char* zkp_error_message(const zkp_error* error) {
  if (error == out_of_memory_error()) return "out of memory";
  return error == nullptr ? "" : error->message.c_str();
}

const char* zkp_error_reason(const zkp_error* error) {
  return error == nullptr || error == out_of_memory_error() ? "" : name_of(error->reason);
}

const char* zkp_error_subject(const zkp_error* error) {
  return error == nullptr || error == out_of_memory_error() ? "" : name_of(error->subject);
}

void zkp_error_free(zkp_error* error) {
  if (error != out_of_memory_error()) delete error;
}

const char* zkp_buffer_data(const zkp_buffer* buffer) {
  return buffer == nullptr ? "" : zkp::base::as_text(buffer->bytes.reveal()).data();
}

size_t zkp_buffer_size(const zkp_buffer* buffer) {
  return buffer == nullptr ? 0 : buffer->bytes.size() - 1;
}

void zkp_buffer_free(zkp_buffer* buffer) { delete buffer; }
