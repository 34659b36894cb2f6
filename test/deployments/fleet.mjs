// What workers, their pools and their autoscalers must keep to.
import { environmentOf, mebibytes, podsOf } from "./pods.mjs";

const kSecondsPerSlot = 60; // see cluster/gateway/cluster/pools.cpp

// {workload, pool, seconds} of each autoscaler that follows a pool.
function scalersOf(objects) {
  return objects.flatMap(({ kind, spec }) => {
    if (kind === "ScaledObject") {
      const { query, threshold } = spec.triggers[0].metadata;
      const pool = query.match(/pool="(.*?)"/)[1];
      return { workload: spec.scaleTargetRef.name, pool, seconds: Number(threshold) };
    }
    if (kind !== "HorizontalPodAutoscaler") return [];
    const { metric, target } = spec.metrics[0].external;
    const pool = metric.selector.matchLabels?.pool;
    if (!pool) return [];
    return { workload: spec.scaleTargetRef.name, pool, seconds: Number(target.averageValue) };
  });
}

function poolFindings(objects, pods) {
  const setting = pods.find(({ program }) => program === "zkp-api-gateway").settings.ZKP_POOLS;
  const pools = new Map(setting?.split(",").map((pool) => pool.split("=")));
  const findings = [];
  for (const { workload, pool, seconds } of scalersOf(objects)) {
    const { settings } = pods.find((pod) => pod.workload.metadata.name === workload);
    if (pools.get(pool) !== settings.ZKP_MEMORY_MIB)
      findings.push(`${workload}: has ${settings.ZKP_MEMORY_MIB} MiB, but ZKP_POOLS is ${setting}`);
    if (seconds !== kSecondsPerSlot * settings.ZKP_SLOTS)
      findings.push(`${workload}: has ${settings.ZKP_SLOTS} slots, but a target of ${seconds} s`);
    pools.delete(pool);
  }
  return findings.concat([...pools.keys()].map((pool) => `nothing scales the pool ${pool}`));
}

// The keys of running proofs fit into the memory, and are on the disk before old ones are removed.
function workerFindings({ name, spec, container, settings }) {
  const findings = [];
  const needed = Number(settings.ZKP_KEY_DISK_MIB) + Number(settings.ZKP_MEMORY_MIB);
  const limits = [
    spec.volumes.find((volume) => volume.name === "data").emptyDir.sizeLimit,
    container.resources.limits["ephemeral-storage"],
  ];
  for (const limit of limits.filter((size) => mebibytes(size) <= needed))
    findings.push(`${name}: is evicted at ${limit} of disk, and may use ${needed} MiB`);
  const secrets = [
    ...spec.volumes.map(({ secret }) => secret?.secretName),
    ...container.env.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
  ];
  for (const secret of secrets.filter((one) => one && one !== "worker-keys")) findings.push(`${name}: has the secret ${secret}`);
  return findings;
}

// alerts.yaml finds programs by these labels, if the jobs have other names.
function labelFindings({ name, labels }) {
  return labels["app.kubernetes.io/part-of"] === "zkp-network"
    ? []
    : [`${name}: alerts cannot find it without the label app.kubernetes.io/part-of`];
}

export function fleetFindings(objects) {
  const pods = podsOf(objects).map((pod) => ({ ...pod, settings: environmentOf(pod.container, pod.name, objects, () => "") }));
  return [
    ...poolFindings(objects, pods),
    ...pods.filter(({ program }) => program === "zkp-worker").flatMap(workerFindings),
    ...pods.flatMap(labelFindings),
  ];
}
