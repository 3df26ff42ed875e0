import { isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** What is wrong with a text file: it has a zero byte, or bytes that its encoding does not allow. */
export type EncodingProblem = 'zero' | 'utf-8' | 'utf-16';

const MARKS: Readonly<Record<string, TextEncoding>> = { fffe: 'utf-16le', feff: 'utf-16be' };
const UTF8_MARK = Buffer.from('\ufeff');
/** Largest size of an incomplete UTF-8 character at the end of a chunk, bytes. */
const CUT_BYTES_MAX = 3;
const LF = 0x0a;
const EMPTY = Buffer.alloc(0);

const MESSAGES: Readonly<Record<EncodingProblem, string>> = {
  zero: 'the file is binary, or UTF-16 text without a byte-order mark: save it as UTF-8',
  'utf-8': 'this character is not UTF-8: save the file as UTF-8',
  'utf-16': 'this character is not valid UTF-16: save the file as UTF-8',
};

/** A place in a file that is not text. `line` and `column` count from 1, the column in bytes of UTF-8. */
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

/** Receives the errors in place of throwing them. If it returns, invalid bytes will read as U+FFFD. */
export type EncodingErrorHandler = (error: EncodingError) => void;

/** Returns the encoding that the byte order mark at the start of a file names; UTF-8 if there is none. */
export function encodingOf(head: Buffer): TextEncoding {
  return MARKS[head.toString('hex', 0, 2)] ?? 'utf-8';
}

/** Decodes a whole text file; see `TextFileDecoder`. @throws EncodingError */
export function decodeText(bytes: Buffer, onError?: EncodingErrorHandler): string {
  return new TextFileDecoder(onError).end(bytes).toString();
}

/**
 * Converts a text file to UTF-8 without a byte order mark, as its chunks arrive. The file is UTF-8, unless the mark says
 * UTF-16, as PowerShell's `>` writes it. The encoding is never guessed: anything else is an `EncodingError`.
 * The result is bytes, because passing UTF-8 through `TextDecoder` would slow down an import by a sixth.
 */
export class TextFileDecoder {
  readonly #onError: EncodingErrorHandler | undefined;
  #hasStarted = false;
  /** An incomplete byte order mark or UTF-8 character. */
  #rest: Buffer = EMPTY;
  /** Null for UTF-8. A fatal decoder does not say where it failed, so a replacing one reads the same bytes. */
  #utf16: { readonly fatal: TextDecoder; readonly replacing: TextDecoder } | null = null;
  #line = 1;
  #column = 1;

  constructor(onError?: EncodingErrorHandler) {
    this.#onError = onError;
  }

  /** @throws EncodingError */
  write(chunk: Buffer): Buffer {
    return this.#decode(chunk, true);
  }

  /** @throws EncodingError */
  end(chunk: Buffer = EMPTY): Buffer {
    return this.#decode(chunk, false);
  }

  #decode(chunk: Buffer, stream: boolean): Buffer {
    let bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    if (!this.#hasStarted) {
      this.#rest = bytes;
      if (stream && bytes.length < UTF8_MARK.length) return EMPTY;
      bytes = this.#start(bytes);
    }
    const { text, isValid } = this.#convert(bytes, stream);
    if (text.includes(0)) this.#report('zero', text.subarray(0, text.indexOf(0)));
    if (!isValid) {
      const before = text.subarray(0, Buffer.from(text.toString()).indexOf('\ufffd'));
      this.#report(this.#utf16 === null ? 'utf-8' : 'utf-16', before);
    }
    [this.#line, this.#column] = this.#placeAfter(text);
    return text;
  }

  /** Returns the first bytes without a UTF-8 mark. `TextDecoder` removes that of UTF-16. */
  #start(head: Buffer): Buffer {
    const encoding = encodingOf(head);
    this.#hasStarted = true;
    this.#rest = EMPTY;
    if (encoding !== 'utf-8')
      this.#utf16 = {
        fatal: new TextDecoder(encoding, { fatal: true }),
        replacing: new TextDecoder(encoding),
      };
    return UTF8_MARK.equals(head.subarray(0, UTF8_MARK.length)) ? head.subarray(UTF8_MARK.length) : head;
  }

  #convert(bytes: Buffer, stream: boolean): { readonly text: Buffer; readonly isValid: boolean } {
    if (this.#utf16 === null) {
      const text = bytes.subarray(0, stream ? wholeCharacters(bytes) : bytes.length);
      this.#rest = bytes.subarray(text.length);
      return { text, isValid: isUtf8(text) };
    }
    const text = Buffer.from(this.#utf16.replacing.decode(bytes, { stream }));
    try {
      this.#utf16.fatal.decode(bytes, { stream });
      return { text, isValid: true };
    } catch {
      return { text, isValid: false };
    }
  }

  #report(problem: EncodingProblem, before: Buffer): void {
    const error = new EncodingError(problem, ...this.#placeAfter(before));
    if (this.#onError === undefined) throw error;
    this.#onError(error);
  }

  #placeAfter(text: Buffer): [line: number, column: number] {
    let line = this.#line;
    for (let at = text.indexOf(LF); at >= 0; at = text.indexOf(LF, at + 1)) line += 1;
    return [line, line === this.#line ? this.#column + text.length : text.length - text.lastIndexOf(LF)];
  }
}

/** Returns the length of a chunk in bytes, excluding an incomplete UTF-8 character at its end. */
function wholeCharacters(bytes: Buffer): number {
  for (let back = 1; back <= Math.min(CUT_BYTES_MAX, bytes.length); back += 1) {
    const byte = bytes[bytes.length - back] as number;
    if ((byte & 0xc0) === 0x80) continue;
    const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : byte >= 0xc0 ? 2 : 1;
    return length > back ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}
