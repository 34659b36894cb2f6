// Reads the files of a project, and describes changes to them.
import { existsSync, readFileSync } from "node:fs";

export interface Edit {
  path: string;
  /** The whole new file. */
  text: string;
  /** One line for each change, for people. */
  changes: string[];
}

/** The text of a file, with its byte order mark. A file that does not exist is empty. */
export function textOf(path: string): string {
  if (!existsSync(path)) return "";
  const bytes = readFileSync(path);
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw new Error(`${path} is not UTF-8: save it with that encoding`);
  }
}

/** `change` changes the document, and says what it has done. Indentation and line ends stay. */
export function editJson<Document>(path: string, change: (document: Document) => string[]): Edit {
  const before = textOf(path).replace(/^\uFEFF/, "");
  let document: Document;
  try {
    document = JSON.parse(before);
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`, { cause: error });
  }
  const changes = change(document);
  const text = JSON.stringify(document, null, /^[ \t]+(?=")/m.exec(before)?.[0] ?? "") + /\s*$/.exec(before)![0];
  return { path, changes, text: before.includes("\r\n") ? text.replace(/\r?\n/g, "\r\n") : text };
}
