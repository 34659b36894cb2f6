import { blamed, faultIn, type Subject } from "../base/errors.js";
import type { Ranges } from "../base/platform.js";

/** Reads little-endian numbers one after the other. `what` names the bytes in errors. */
export class Reader {
  private at = 0;
  private readonly view: DataView;

  constructor(
    bytes: ArrayBuffer,
    private readonly what: string,
    private readonly subject?: Subject,
  ) {
    this.view = new DataView(bytes);
  }

  uint32(): number {
    return this.view.getUint32(this.skip(4), true);
  }

  uint64(): number {
    return Number(this.integer(8));
  }

  /** `size` is a multiple of 8. */
  integer(size: number): bigint {
    const start = this.skip(size);
    let value = 0n;
    for (let at = start + size - 8; at >= start; at -= 8) value = (value << 64n) | this.view.getBigUint64(at, true);
    return value;
  }

  /** Ends with a zero byte. */
  text(): string {
    const start = this.at;
    while (this.view.getUint8(this.skip(1)) !== 0);
    return new TextDecoder().decode(new Uint8Array(this.view.buffer, start, this.at - 1 - start));
  }

  /** Allocates only for what is there. */
  list<Element>(length: number, read: () => Element): Element[] {
    const elements = [];
    while (elements.length < length) elements.push(read());
    return elements;
  }

  /** Returns where the bytes begin. */
  skip(size: number): number {
    const { byteLength } = this.view;
    if (size > byteLength - this.at) {
      const error = new Error(`${this.what} has ${byteLength} bytes, want at least ${this.at + size}`);
      throw blamed(error, { reason: "malformed", subject: this.subject });
    }
    this.at += size;
    return this.at - size;
  }
}

/** A binary file of circom or snarkjs: numbered sections, each after its number (4 bytes) and its size (8 bytes). */
export class Sections {
  private constructor(
    private readonly file: Ranges,
    private readonly type: Subject,
    private readonly places: Map<number, { start: number; size: number }>,
  ) {}

  /** `type` are the first four letters of the file. Reads only where the sections are. */
  static async open(file: Ranges, type: "zkey" | "r1cs" | "wtns"): Promise<Sections> {
    const header = await file.slice(0, 12).arrayBuffer();
    if (header.byteLength < 12 || new TextDecoder().decode(header.slice(0, 4)) !== type) {
      throw faultIn(type, "wrong_file", `this is not a .${type} file`);
    }
    const places = new Map();
    let start = 12;
    for (let left = new DataView(header).getUint32(8, true); left > 0; --left) {
      const head = new DataView(await file.slice(start, start + 12).arrayBuffer());
      // The compiler noname counts the labels of an .r1cs, but does not write them.
      if (head.byteLength === 0 && type === "r1cs" && left === 1 && places.size === 2 && !places.has(3)) break;
      if (head.byteLength < 12) throw faultIn(type, "damaged_file", `the .${type} file is shorter than its sections`);
      const size = Number(head.getBigUint64(4, true));
      places.set(head.getUint32(0, true), { start: start + 12, size });
      start += 12 + size;
    }
    return new Sections(file, type, places);
  }

  has(number: number): boolean {
    return this.places.has(number);
  }

  async reader(number: number): Promise<Reader> {
    return new Reader(await this.section(number), `section ${number} of the .${this.type} file`, this.type);
  }

  /** Returns a file of version 1 that has only these sections. */
  async excerpt(numbers: number[]): Promise<Uint8Array> {
    const parts: BlobPart[] = [this.type, Uint32Array.of(1, numbers.length)];
    for (const number of numbers) {
      const section = await this.section(number);
      parts.push(Uint32Array.of(number), BigUint64Array.of(BigInt(section.byteLength)), section);
    }
    return new Uint8Array(await new Blob(parts).arrayBuffer());
  }

  async section(number: number): Promise<ArrayBuffer> {
    const place = this.places.get(number);
    if (!place) throw faultIn(this.type, "malformed", `the .${this.type} file has no section ${number}`);
    if (place.start + place.size > this.file.size) {
      throw faultIn(this.type, "damaged_file", `the .${this.type} file is shorter than its sections`);
    }
    return this.file.slice(place.start, place.start + place.size).arrayBuffer();
  }
}
