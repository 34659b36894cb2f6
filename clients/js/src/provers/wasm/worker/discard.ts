const MIN_FREED_BYTES = 2 ** 15;

let closed: MessagePort | undefined;

function freeByChannel(buffer: ArrayBuffer): void {
  if (!closed && typeof MessageChannel === "function") {
    const { port1, port2 } = new MessageChannel();
    port2.close();
    closed = port1;
  }
  closed?.postMessage(null, [buffer]);
}

/** Overwrites the array, which may be secret, and frees it. A garbage collector lets 100 to 200 MB of them pile up. */
export function discard(array: Uint8Array): void {
  array.fill(0);
  const buffer = array.buffer as ArrayBuffer & { transfer?(size: number): unknown };
  if (array.length < MIN_FREED_BYTES || array.length !== buffer.byteLength) return;
  // After transfer(0), Chromium still holds the bytes of a message, and no longer counts them toward a collection.
  if (buffer.transfer && !globalThis.navigator?.userAgent?.includes("Chrome/")) buffer.transfer(0);
  else freeByChannel(buffer);
}
