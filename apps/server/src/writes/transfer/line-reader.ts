import { tooLarge } from '../../base/faults.ts';
import type { FormatReader } from './parsed-node.ts';

const LF = 0x0a;
/** Largest line, bytes. Znodes are far smaller: `jute.maxbuffer` is 1 MiB by default. */
const LINE_BYTES_MAX = 67_108_864;

/** Splits text into lines, numbered from 1. Blank lines are skipped, but they count in the numbering. */
export class LineReader implements FormatReader {
  readonly #onLine: (line: string, number: number) => void;
  readonly #onEnd: () => void;
  #rest: Buffer[] = [];
  #restBytes = 0;
  #number = 0;

  constructor(onLine: (line: string, number: number) => void, onEnd: () => void = () => undefined) {
    this.#onLine = onLine;
    this.#onEnd = onEnd;
  }

  write(piece: Buffer): void {
    let from = 0;
    for (let end = piece.indexOf(LF); end !== -1; end = piece.indexOf(LF, from)) {
      this.#line(piece.subarray(from, end));
      from = end + 1;
    }
    if (from === piece.length) return;
    this.#rest.push(Buffer.from(piece.subarray(from)));
    this.#restBytes += piece.length - from;
    if (this.#restBytes > LINE_BYTES_MAX) throw tooLarge('LINE', this.#number + 1);
  }

  end(): void {
    if (this.#rest.length > 0) this.#line(Buffer.alloc(0));
    this.#onEnd();
  }

  #line(last: Buffer): void {
    const line = this.#rest.length === 0 ? last : Buffer.concat([...this.#rest, last]);
    this.#rest = [];
    this.#restBytes = 0;
    this.#number += 1;
    const text = line.toString('utf8');
    if (text.trim() !== '') this.#onLine(text, this.#number);
  }
}
