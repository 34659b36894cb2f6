/** A binary file of circom or snarkjs: numbered sections, each after its number (4 bytes) and its size (8 bytes). */
export class Sections {
  private constructor(
    private readonly file: Blob,
    private readonly type: string,
    private readonly places: Map<number, { start: number; size: number }>,
  ) {}

  /** `type` are the first four letters of the file. Reads only where the sections are. */
  static async open(file: Blob, type: "zkey" | "r1cs" | "wtns"): Promise<Sections> {
    const header = await file.slice(0, 12).arrayBuffer();
    if (header.byteLength < 12 || new TextDecoder().decode(header.slice(0, 4)) !== type) {
      throw new Error(`this is not a .${type} file`);
    }
    const places = new Map();
    let start = 12;
    for (let left = new DataView(header).getUint32(8, true); left > 0; --left) {
      const head = new DataView(await file.slice(start, start + 12).arrayBuffer());
      if (head.byteLength < 12) throw new Error(`the .${type} file is shorter than its sections`);
      const size = Number(head.getBigUint64(4, true));
      places.set(head.getUint32(0, true), { start: start + 12, size });
      start += 12 + size;
    }
    return new Sections(file, type, places);
  }

  async section(number: number): Promise<ArrayBuffer> {
    const place = this.places.get(number);
    if (!place) throw new Error(`the .${this.type} file has no section ${number}`);
    return this.file.slice(place.start, place.start + place.size).arrayBuffer();
  }
}
