import { Tokenizer, TokenType } from '@streamparser/json';
import { PATH_DEPTH_MAX, WRITE_BYTES_MAX } from '@vivarium/contract';
import { badUpload, FaultError, tooLarge } from '../../base/faults.ts';
import type { FormatReader } from './parsed-node.ts';
import type { MappingEntry, Value } from './plain-tree.ts';
import { FENCE, SPECIAL_SPACE_AT_EDGE, syntaxFault } from './syntax-fault.ts';

const LF = 0x0a;
/** Causes of an error of the tokenizer, by the text that begins at the refused character. */
const CAUSES: readonly (readonly [RegExp, string])[] = [
  [/^\n/, 'UNCLOSED'],
  [/^\t/, 'TAB_IN_TEXT'],
  [FENCE, 'FENCE'],
  [/^<%=/, 'BARE_PLACEHOLDER'],
  [/^<?%/, 'TEMPLATE'],
  [/^(?:\/[/*]|#)/, 'COMMENT'],
  [/^(?:NaN|Infinity)/, 'NOT_A_NUMBER'],
  [/^[“”„‘’]/, 'CURLY_QUOTES'],
  [/^[：，]/, 'WIDE_SIGN'],
  [/^['\p{L}]/u, 'JSON_QUOTES'],
];
/** Number of bytes that `CAUSES` look at. */
const CAUSE_BYTES = 16;

export interface Token {
  readonly kind: TokenType;
  readonly text: string;
  readonly line: number;
}

/** A parser that receives one token for each `yield`, so that files of any size can be read piece by piece. */
export type Grammar<T = void> = Generator<undefined, T, Token>;

/** Keeps numbers as text, because 64-bit integers would lose digits as JavaScript numbers. */
class TextTokenizer extends Tokenizer {
  protected override parseNumber(text: string): number {
    return text as unknown as number;
  }
}

/** Tokenizes JSON and feeds the tokens to a `Grammar`. @throws BAD_UPLOAD (see `syntaxFault`) */
export class JsonReader implements FormatReader {
  readonly #tokenizer = new TextTokenizer();
  readonly #grammar: Grammar;
  #isOver = false;
  #line = 1;
  #piece: Buffer = Buffer.alloc(0);
  /** Offset of `#piece` in the text. */
  #pieceAt = 0;
  /** Offset in `#piece` of the first line break that is not counted yet; -1 if there is none. */
  #breakAt = -1;

  constructor(grammar: Grammar) {
    this.#grammar = grammar;
    grammar.next();
    this.#tokenizer.onToken = ({ token: kind, value, offset }) => {
      this.#countTo(offset - this.#pieceAt);
      if (this.#isOver && kind === TokenType.LEFT_BRACE) throw badUpload('LIST', { line: this.#line });
      if (this.#isOver) throw syntaxFault(this.#line, 'AFTER_END');
      this.#isOver = grammar.next({ kind, text: String(value), line: this.#line }).done === true;
    };
    this.#tokenizer.onError = (error) => {
      throw error;
    };
  }

  write(piece: Buffer): void {
    this.#piece = piece;
    this.#breakAt = piece.indexOf(LF);
    this.#run(() => this.#tokenizer.write(piece));
    this.#countTo(piece.length);
    this.#pieceAt += piece.length;
  }

  end(): void {
    this.#run(() => this.#tokenizer.end());
    this.#grammar.return();
    if (!this.#isOver) throw syntaxFault(this.#line, 'UNCLOSED');
  }

  #run(action: () => void): void {
    try {
      action();
    } catch (error) {
      throw error instanceof FaultError ? error : this.#faultOf(error as Error);
    }
  }

  /** The tokenizer gives the position of a refused character only in its message, and none at the end of the text. */
  #faultOf({ message }: Error): FaultError {
    const [, position, state = ''] = /at chunk position "(\d+)".* in state (\w+)/.exec(message) ?? [];
    if (position === undefined) return syntaxFault(this.#line, 'UNCLOSED');
    const at = Number(position);
    this.#countTo(at);
    if (/BACKSLASH|UNICODE/.test(state)) return syntaxFault(this.#line, 'ESCAPE');
    const rest = this.#piece.toString('utf8', at, at + CAUSE_BYTES);
    if (SPECIAL_SPACE_AT_EDGE.test(rest.charAt(0))) return syntaxFault(this.#line, 'SPACE');
    if (/TRUE|FALSE|NULL/.test(state)) return syntaxFault(this.#line, 'JSON_QUOTES');
    return syntaxFault(this.#line, CAUSES.find(([pattern]) => pattern.test(rest))?.[1]);
  }

  #countTo(end: number): void {
    while (this.#breakAt !== -1 && this.#breakAt < end) {
      this.#line += 1;
      this.#breakAt = this.#piece.indexOf(LF, this.#breakAt + 1);
    }
  }
}

/** Parses the members of an object after its `{`. */
export function* entries(each: (key: string, value: Token) => Grammar): Grammar {
  let token = yield;
  if (token.kind === TokenType.RIGHT_BRACE) return;
  for (;;) {
    if (token.kind === TokenType.LEFT_BRACE) throw syntaxFault(token.line, 'BARE_PLACEHOLDER');
    const key = expect(token, TokenType.STRING).text;
    expect(yield, TokenType.COLON);
    yield* each(key, yield);
    token = yield;
    if (token.kind === TokenType.RIGHT_BRACE) return;
    expect(token, TokenType.COMMA);
    token = yield;
    // Accept a comma at the end, which is common in files edited by hand.
    if (token.kind === TokenType.RIGHT_BRACE) return;
  }
}

/** Parses the items of an array after its `[`. */
export function* parseItems(each: (item: Token) => Grammar): Grammar {
  let token = yield;
  if (token.kind === TokenType.RIGHT_BRACKET) return;
  for (;;) {
    yield* each(token);
    token = yield;
    if (token.kind === TokenType.RIGHT_BRACKET) return;
    expect(token, TokenType.COMMA);
    token = yield;
    if (token.kind === TokenType.RIGHT_BRACKET) return;
  }
}

/** The outermost list that is being read. It becomes the data of one znode. */
interface OpenList {
  readonly line: number;
  /** Lower bound of the size of its JSON text so far. */
  bytes: number;
}

/**
 * Parses the value that starts with this token.
 * @throws TOO_LARGE if it is nested too deeply, or as soon as a list in it is too large for a znode
 */
export function* parseValue(first: Token, depth = 0, list: OpenList | null = null): Grammar<Value> {
  const { kind, text, line } = first;
  if (depth > PATH_DEPTH_MAX) throw tooLarge('PATH_DEPTH');
  if (list !== null) {
    list.bytes += text.length + 1;
    if (list.bytes > WRITE_BYTES_MAX) throw tooLarge('LIST', list.line);
  }
  if (kind === TokenType.LEFT_BRACE) {
    const mapping: MappingEntry[] = [];
    yield* entries(function* (key, start) {
      mapping.push({ key, value: yield* parseValue(start, depth + 1, list) });
    });
    return { kind: 'map', entries: mapping, line };
  }
  if (kind === TokenType.LEFT_BRACKET) {
    const values: Value[] = [];
    const outermost = list ?? { line, bytes: 0 };
    yield* parseItems(function* (start) {
      values.push(yield* parseValue(start, depth + 1, outermost));
    });
    return { kind: 'list', items: values, line };
  }
  if (kind === TokenType.NULL) return { kind: 'null', line };
  if (kind === TokenType.STRING) return { kind: 'text', text, line };
  if ([TokenType.NUMBER, TokenType.TRUE, TokenType.FALSE].includes(kind)) return { kind: 'bare', text, line };
  throw syntaxFault(line);
}

function expect(token: Token, kind: TokenType): Token {
  if (token.kind !== kind) throw syntaxFault(token.line, kind === TokenType.COMMA ? 'COMMA' : null);
  return token;
}
