const CHUNK_CHARS = 65_536;

/** JSON lines that are ready to be written. They are kept outside the heap, which would reserve a multiple of their size. */
export class EncodedLines<Entry> {
  readonly #chunks: Buffer[] = [];
  #rest = '';
  #length = 0;

  constructor(entries: readonly Entry[] = []) {
    for (const entry of entries) this.push(entry);
  }

  get length(): number {
    return this.#length;
  }

  push(entry: Entry): void {
    this.pushJson(JSON.stringify(entry));
  }

  pushJson(json: string): void {
    this.#length += 1;
    this.#rest += `${json}\n`;
    if (this.#rest.length < CHUNK_CHARS) return;
    this.#chunks.push(Buffer.from(this.#rest));
    this.#rest = '';
  }

  chunks(): Buffer[] {
    return [...this.#chunks, Buffer.from(this.#rest)];
  }
}
