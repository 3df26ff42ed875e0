import type { YAMLError } from 'yaml';

const MESSAGES = {
  INDENT: 'the indentation does not match the lines above: use the same number of spaces',
  UNCLOSED: 'an earlier bracket or quote is not closed',
  TAB: 'this line is indented with a tab: use spaces',
  STAR: "an asterisk starts a YAML alias: put '*' in quotes",
  REPEATED: 'this key appears twice in the same mapping: delete one',
  DOCUMENTS: 'a second document starts here: delete the --- line',
  MISFIT: 'unexpected content: check the indentation and look for unclosed brackets or quotes',
  COLON: 'a colon needs a space after it, as in "local: true"',
  NESTED:
    'unexpected content: the line above may be missing a space after its colon, or may already have a value',
  ENCODING: 'this character is not UTF-8: save the file as UTF-8',
  FENCE: 'this line is a Markdown code fence, possibly copied from a web page or chat: delete both fences',
  SPACE: 'this is a special space character, possibly copied from a web page: use a normal space',
  CURLY_QUOTES: 'these are curly quotes: use " or \'',
  WIDE_COLON: 'this is a full-width colon: use ":" followed by a space',
} as const;
type Cause = keyof typeof MESSAGES;

/** Causes selected by the parser's message, for error codes that cover several mistakes. */
const BY_MESSAGE: readonly (readonly [RegExp, Cause])[] = [
  [/without - indicator|same column/, 'INDENT'],
  [/must end with|must be sufficiently indented|Missing closing/, 'UNCLOSED'],
];

/** Causes by the parser's error code. For other codes the parser's own message is shown. */
const BY_CODE: Readonly<Record<string, Cause>> = {
  TAB_AS_INDENT: 'TAB',
  BAD_ALIAS: 'STAR',
  DUPLICATE_KEY: 'REPEATED',
  MULTIPLE_DOCS: 'DOCUMENTS',
  BAD_INDENT: 'INDENT',
  UNEXPECTED_TOKEN: 'MISFIT',
  MULTILINE_IMPLICIT_KEY: 'COLON',
  BLOCK_AS_IMPLICIT_KEY: 'NESTED',
};

/** Text that looks harmless but breaks or changes YAML parsing. */
const LOOKALIKES: readonly (readonly [RegExp, Cause])[] = [
  [/\ufffd/, 'ENCODING'],
  [/^(?:```|~~~)/m, 'FENCE'],
  [/[\u00a0\u2000-\u200b\u202f\u3000]/, 'SPACE'],
  [/[“”„‘’](?=[^"'\n]*$)/m, 'CURLY_QUOTES'],
];
/** A key with a full-width colon. Such a line is valid inside a text of several lines, so it only explains an error. */
const WIDE_COLON = /^ *(?:- +)?[\w./-]+：/m;

/** A mistake and where it begins in the text. */
export interface YamlMistake {
  readonly offset: number;
  /** Null if only the parser's own message describes it. */
  readonly cause: Cause | null;
  readonly message: string;
}

const mistake = (offset: number, cause: Cause): YamlMistake => ({ offset, cause, message: MESSAGES[cause] });

/** Finds one of `LOOKALIKES` in YAML text; null if there is none. */
export function lookalikeIn(text: string): YamlMistake | null {
  // Blank out comments, where any character is allowed, without shifting offsets.
  const bare = text.replace(/(?<=^|\s)#.*/gm, (comment) => ' '.repeat(comment.length));
  for (const [pattern, cause] of LOOKALIKES) {
    const offset = bare.search(pattern);
    if (offset >= 0) return mistake(offset, cause);
  }
  return null;
}

/** Explains an error of the parser in `text`, whose lines end in `\n`. */
export function yamlMistakeOf(
  { code, message, pos: [offset, end] }: Pick<YAMLError, 'code' | 'message' | 'pos'>,
  text: string,
): YamlMistake {
  const cause = BY_MESSAGE.find(([pattern]) => pattern.test(message))?.[1] ?? BY_CODE[code];
  const from = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const to = text.indexOf('\n', Math.max(offset, end - 1));
  const lines = text.slice(from, to < 0 ? undefined : to);
  const found = cause === 'TAB' ? null : lookalikeIn(lines);
  if (found !== null) return { ...found, offset: from + found.offset };
  const wide = WIDE_COLON.exec(lines);
  if (wide !== null) return mistake(from + wide.index + wide[0].length - 1, 'WIDE_COLON');
  return cause === undefined ? { offset, cause: null, message } : mistake(offset, cause);
}
