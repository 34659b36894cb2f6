#pragma once

#include <memory>

#include <grpcpp/grpcpp.h>

#include "cluster/store/artifact_store.h"
#include "zkp/v1/worker.grpc.pb.h"

namespace zkp::cluster::rpc {

// The coordinator's side of Fetch and Publish. Each reactor deletes itself when its call has ended.
// The threads that call the store end with this object, so none outlives OpenSSL's cleanup at exit.
// REQUIRES: `artifacts` outlives this object, and this object outlives all calls.
class FileStreams {
 public:
  struct Threads;

  explicit FileStreams(store::ArtifactStore& artifacts);
  ~FileStreams();

  grpc::ServerWriteReactor<v1::Chunk>* serve_fetch(const v1::FetchRequest& request);
  grpc::ServerReadReactor<v1::Chunk>* serve_publish(v1::PublishReply& reply);

 private:
  store::ArtifactStore& artifacts_;
  const std::unique_ptr<Threads> threads_;
};

}  // namespace zkp::cluster::rpc
