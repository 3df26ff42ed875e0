import { isUtf8 } from 'node:buffer';
import type { FileHandle } from 'node:fs/promises';
import { hasControl } from '../../writes/transfer/node-line.ts';

const FLUSH_BYTES = 1_048_576;
const [QUOTE, BACKSLASH] = [0x22, 0x5c];
/** For each byte: 0 if JSON takes it as it is, the letter of its escape, or `BINARY` if text never contains it. */
const BINARY = 1;
const ESCAPES = Uint8Array.from({ length: 256 }, (_, byte) => {
  const char = String.fromCharCode(byte);
  const quoted = JSON.stringify(char);
  return hasControl(char) ? BINARY : quoted.length === 3 ? 0 : quoted.charCodeAt(2);
});

/** Writes the lines of an export. Values are copied as bytes, because decoding and encoding them took most of its time. */
export class ExportWriter {
  /** The size of the file. */
  written = 0;
  readonly #file: FileHandle;
  #bytes = Buffer.allocUnsafeSlow(2 * FLUSH_BYTES);
  #length = 0;

  constructor(file: FileHandle) {
    this.#file = file;
  }

  /** Whether to call `flush` before the next line. */
  get isFull(): boolean {
    return this.#length >= FLUSH_BYTES;
  }

  line(fields: object): void {
    this.#text(`${JSON.stringify(fields)}\n`);
  }

  /** Adds the line `{ path, ...dataField(data), ...fields }`. `fields` must not be empty. */
  node(path: string, data: Uint8Array | null, fields: object): void {
    this.#text(`{"path":${JSON.stringify(path)}`);
    if (data !== null && !(isUtf8(data) && this.#textField(data)))
      this.#text(`,"base64":"${Buffer.from(data.buffer, data.byteOffset, data.length).toString('base64')}"`);
    const comma = this.#length;
    this.line(fields);
    this.#bytes.write(',', comma);
  }

  async flush(): Promise<void> {
    const bytes = this.#bytes.subarray(0, this.#length);
    // A failed write may have stored a part, which the next one must not repeat.
    this.#length = 0;
    await this.#file.appendFile(bytes);
    this.written += bytes.length;
  }

  /** Adds a value in UTF-8 as the field `text`. Returns false, and adds nothing, if it has a control character. */
  #textField(data: Uint8Array): boolean {
    const bytes = this.#reserve(2 * data.length + 16);
    let at = this.#length + bytes.write(',"text":"', this.#length, 'latin1');
    for (let index = 0; index < data.length; index += 1) {
      const byte = data[index] as number;
      const letter = ESCAPES[byte] as number;
      if (letter === BINARY) return false;
      if (letter !== 0) bytes[at++] = BACKSLASH;
      bytes[at++] = letter || byte;
    }
    bytes[at] = QUOTE;
    this.#length = at + 1;
    return true;
  }

  #text(text: string): void {
    const bytes = this.#reserve(3 * text.length);
    this.#length += bytes.write(text, this.#length);
  }

  #reserve(more: number): Buffer {
    if (this.#length + more > this.#bytes.length)
      this.#bytes = Buffer.concat([this.#bytes.subarray(0, this.#length)], 2 * (this.#length + more));
    return this.#bytes;
  }
}
