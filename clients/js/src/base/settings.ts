// The settings of configure().
import type { Settings } from "./connection.js";
import { platform } from "./platform.js";

// An application can load this package twice: with import, and with require() in a library. Both have these settings.
const shared = globalThis as { zkpNetworkSettings?: Settings };

/** Replaces the settings. The timing stays unless `next` names another. */
export function storeSettings(next: Settings): void {
  const timing = next?.timing ?? configuredTiming();
  shared.zkpNetworkSettings = timing ? { ...next, timing } : next;
  platform().shareSettings?.(shared.zkpNetworkSettings ?? {});
}

export const configuredTiming = (): Settings["timing"] =>
  shared.zkpNetworkSettings ? shared.zkpNetworkSettings.timing : platform().inheritedTiming?.();

export const currentSettings = (): Settings => shared.zkpNetworkSettings ?? platform().inheritedSettings?.() ?? {};
