import type { Memory } from "../base/platform.js";

interface Entry {
  value: string;
  at: number;
}

// IndexedDB is written at once. localStorage loses what is a few seconds old when the browser is killed.
function open(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open("zkp-network", 1);
    request.onupgradeneeded = () => request.result.createObjectStore("pending");
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

// Returns undefined if the browser refuses to store anything.
async function run<Result>(use: (store: IDBObjectStore) => IDBRequest<Result>): Promise<Result | undefined> {
  let database: IDBDatabase | undefined;
  try {
    database = await open();
    const transaction = database.transaction("pending", "readwrite", { durability: "strict" });
    const request = use(transaction.objectStore("pending"));
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
    });
    return request.result;
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}

export const memory: Memory = {
  get: async (name) => (await run<Entry | undefined>((store) => store.get(name)))?.value,
  set: async (name, value) => void (await run((store) => store.put({ value, at: Date.now() }, name))),
  remove: async (name) => void (await run((store) => store.delete(name))),
  async removeOlder(ms) {
    await run((store) => {
      const cursor = store.openCursor();
      cursor.onsuccess = () => {
        if (!cursor.result) return;
        if (cursor.result.value.at < Date.now() - ms) cursor.result.delete();
        cursor.result.continue();
      };
      return cursor;
    });
  },
};
