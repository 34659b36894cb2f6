#pragma once

#include "cluster/gateway/lookup/cluster_view.h"
#include "cluster/rpc/administration_client.h"

namespace zkp::cluster::gateway {

// A ClusterView that queries all coordinators over gRPC at each call.
class RemoteCluster final : public ClusterView {
 public:
  // `own` is this gateway's certificate, if connections are encrypted. The optional `artifacts`
  // reports problems with object storage. REQUIRES: `artifacts` outlives this object.
  explicit RemoteCluster(const rpc::AdministrationClient::Options& options,
                         rpc::Certificates own = nullptr, store::ArtifactStore* artifacts = nullptr)
      : client_(options), own_(std::move(own)), artifacts_(artifacts) {}

  [[nodiscard]] ClusterState cluster() const override;

 private:
  rpc::AdministrationClient client_;
  const rpc::Certificates own_;
  store::ArtifactStore* const artifacts_;
};

// Combines the replies of the coordinators. The leader describes the cluster, and each coordinator
// reports its own role. A coordinator without a reply is unreachable.
ClusterState merge_descriptions(
    const std::vector<base::Result<zkp::v1::ClusterDescription>>& descriptions);

}  // namespace zkp::cluster::gateway
