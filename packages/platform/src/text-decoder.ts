import { TextDecoder } from 'node:util';

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** What is wrong with a text file: it has a zero byte, or bytes that its encoding does not allow. */
export type EncodingProblem = 'zero' | 'utf-8' | 'utf-16';

const MARKS: Readonly<Record<string, TextEncoding>> = { fffe: 'utf-16le', feff: 'utf-16be' };
const MARK_BYTES = 2;

const MESSAGES: Readonly<Record<EncodingProblem, string>> = {
  zero: 'the file is binary, or UTF-16 text without a byte-order mark: save it as UTF-8',
  'utf-8': 'this character is not UTF-8: save the file as UTF-8',
  'utf-16': 'this character is not valid UTF-16: save the file as UTF-8',
};

/** A place in a file that is not text. `line` and `column` count from 1. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError';
  readonly problem: EncodingProblem;
  readonly line: number;
  readonly column: number;

  constructor(problem: EncodingProblem, line: number, column: number) {
    super(MESSAGES[problem]);
    this.problem = problem;
    this.line = line;
    this.column = column;
  }
}

/** Receives the errors in place of throwing them. If it returns, invalid bytes become U+FFFD. */
export type EncodingErrorHandler = (error: EncodingError) => void;

/** Returns the encoding that the byte order mark at the start of a file names; UTF-8 if there is none. */
export function encodingOf(head: Buffer): TextEncoding {
  return MARKS[head.toString('hex', 0, MARK_BYTES)] ?? 'utf-8';
}

/** Decodes a whole text file; see `TextFileDecoder`. @throws EncodingError */
export function decodeText(bytes: Buffer, onError?: EncodingErrorHandler): string {
  return new TextFileDecoder(onError).end(bytes);
}

/**
 * Decodes a text file as its chunks arrive, and removes its byte order mark. The file is UTF-8, unless the mark says
 * UTF-16, as PowerShell's `>` writes it. The encoding is never guessed: anything else is an `EncodingError`.
 */
export class TextFileDecoder {
  readonly #onError: EncodingErrorHandler | undefined;
  #head: Buffer = Buffer.alloc(0);
  /** A fatal decoder does not say where it failed, so a replacing one reads the same bytes. */
  #decoders: { readonly fatal: TextDecoder; readonly replacing: TextDecoder } | null = null;
  #line = 1;
  #column = 1;

  constructor(onError?: EncodingErrorHandler) {
    this.#onError = onError;
  }

  /** @throws EncodingError */
  write(chunk: Buffer): string {
    return this.#decode(chunk, true);
  }

  /** @throws EncodingError */
  end(chunk: Buffer = Buffer.alloc(0)): string {
    return this.#decode(chunk, false);
  }

  #decode(chunk: Buffer, stream: boolean): string {
    let bytes = chunk;
    if (this.#decoders === null) {
      bytes = Buffer.concat([this.#head, chunk]);
      if (stream && bytes.length < MARK_BYTES) {
        this.#head = bytes;
        return '';
      }
      const encoding = encodingOf(bytes);
      this.#decoders = {
        fatal: new TextDecoder(encoding, { fatal: true }),
        replacing: new TextDecoder(encoding),
      };
    }
    const { fatal, replacing } = this.#decoders;
    const text = replacing.decode(bytes, { stream });
    if (text.includes('\0')) this.#report('zero', text.slice(0, text.indexOf('\0')));
    try {
      fatal.decode(bytes, { stream });
    } catch {
      this.#report(fatal.encoding === 'utf-8' ? 'utf-8' : 'utf-16', text.slice(0, text.indexOf('\ufffd')));
    }
    [this.#line, this.#column] = this.#placeAfter(text);
    return text;
  }

  #report(problem: EncodingProblem, textBefore: string): void {
    const error = new EncodingError(problem, ...this.#placeAfter(textBefore));
    if (this.#onError === undefined) throw error;
    this.#onError(error);
  }

  #placeAfter(text: string): [line: number, column: number] {
    let line = this.#line;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) line += 1;
    return [line, line === this.#line ? this.#column + text.length : text.length - text.lastIndexOf('\n')];
  }
}
