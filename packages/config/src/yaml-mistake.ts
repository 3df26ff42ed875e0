import type { YAMLParseError } from 'yaml';

/** Explanations selected by the parser's message, for error codes that cover several mistakes. */
const BY_MESSAGE: readonly (readonly [RegExp, string])[] = [
  [
    /without - indicator|same column/,
    'the indentation differs from that of the lines above: use as many spaces as they do',
  ],
  [
    /must end with|must be sufficiently indented|Missing closing/,
    'a bracket or quote before this is not closed: close it',
  ],
];

/** Explanations by the parser's error code. For other codes the parser's own message is shown. */
const FIXES: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'a tab indents this line: write spaces',
  BAD_ALIAS: "a star begins a reference in YAML: write '*' in quotes",
  DUPLICATE_KEY: 'this key appears twice in the same mapping: delete one',
  MULTIPLE_DOCS: 'a second document begins here: delete the line ---',
  BAD_INDENT: 'the indentation differs from that of the lines above: use as many spaces as they do',
  UNEXPECTED_TOKEN: 'this does not fit here: check the indentation, and that brackets and quotes are closed',
  MULTILINE_IMPLICIT_KEY: 'a colon needs a space after it, as in "local: true"',
  BLOCK_AS_IMPLICIT_KEY:
    'this does not fit here: the line above may lack a space after its colon, or has a value already',
};

/** Characters that look like ordinary ones but break or change YAML parsing, each with its error message. */
const LOOKALIKES: readonly (readonly [RegExp, string])[] = [
  [/\0/, 'the file is UTF-16 text without a byte-order mark: save it as UTF-8'],
  [/\ufffd/, 'this character is not UTF-8: save the file as UTF-8'],
  [
    /[\u00a0\u2000-\u200b\u202f\u3000]/,
    'this is a special space character, as copied from web pages: use a normal space',
  ],
  [/[“”„‘’](?=[^"'\n]*$)/m, 'these are typographic quotes: write " or \''],
];

/** A mistake and where it begins in the text. */
export interface YamlMistake {
  readonly offset: number;
  readonly message: string;
}

/** Finds a character from `LOOKALIKES` in YAML text before it is parsed; null if there is none. */
export function lookalikeIn(text: string): YamlMistake | null {
  // Blank out comments, where any character is allowed, without shifting offsets.
  const bare = text.replace(/(?<=^|\s)#.*/gm, (comment) => ' '.repeat(comment.length));
  for (const [pattern, message] of LOOKALIKES) {
    const offset = bare.search(pattern);
    if (offset >= 0) return { offset, message };
  }
  return null;
}

export function mistakeOf({ code, message, pos }: YAMLParseError): YamlMistake {
  const [, fix] = BY_MESSAGE.find(([pattern]) => pattern.test(message)) ?? [];
  return { offset: pos[0], message: fix ?? FIXES[code] ?? message };
}
