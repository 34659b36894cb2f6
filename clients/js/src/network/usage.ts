import type { Gateway } from "./gateway.js";

export interface UsageOptions {
  /** Days in UTC, such as `2027-01-31`, both included. Default: the last 30 days. */
  from?: string;
  to?: string;
  /** A row for each day and circuit, which is the default, or one for each circuit. */
  by?: "day" | "circuit";
  signal?: AbortSignal;
}

export interface Amounts {
  proofs: number;
  failed: number;
  cancelled: number;
  worker_seconds: number;
  input_bytes: number;
}

export interface UsageRow extends Amounts {
  day?: string;
  /** Such as `vote@2`. */
  circuit: string;
  circuit_type: string;
  deleted: boolean;
  stored_bytes: number;
}

/** What a project has used, as the API describes it, with the rows of all pages. */
export interface Usage {
  project: string;
  from: string;
  to: string;
  /** False while the tasks from before an upgrade are being counted. */
  complete: boolean;
  /** Of its circuits' files now, and their quota. */
  stored_bytes: number;
  most_stored_bytes: number;
  total: Amounts;
  usage: UsageRow[];
}

export async function readUsage(gateway: Gateway, { from, to, by, signal }: UsageOptions): Promise<Usage> {
  const pageOf = (query: Record<string, string | undefined>) => {
    const given = Object.entries({ ...query, by, limit: "200" }).filter(([, value]) => value !== undefined);
    const path = `/api/v1/usage?${new URLSearchParams(given as string[][])}`;
    return gateway.call<Usage & { next_cursor?: string }>(path, { signal });
  };
  const { next_cursor: second, ...all } = await pageOf({ from, to });
  for (let cursor = second; cursor;) {
    const page = await pageOf({ from: all.from, to: all.to, cursor }); // the same days, also after midnight
    all.usage.push(...page.usage);
    cursor = page.next_cursor;
  }
  return all;
}
