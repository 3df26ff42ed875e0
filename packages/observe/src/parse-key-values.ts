/** Maximum number of lines to parse, in case a server is hostile. `mntr` of a busy leader has about 600 lines. */
const MAX_LINES = 20_000;

function parseLines(text: string, separator: string): Map<string, string> {
  const values = new Map<string, string>();
  for (const line of text.split(/\r?\n/, MAX_LINES)) {
    const at = line.indexOf(separator);
    if (at > 0) values.set(line.slice(0, at), line.slice(at + separator.length).trim());
  }
  return values;
}

/** Parses the answer to `mntr`: `zk_<name>`, a tab, the value. */
export function parseMntr(text: string): ReadonlyMap<string, string> {
  return parseLines(text, '\t');
}

/** Parses the `key=value` lines of the answer to `conf`, up to its membership part. */
export function parseConf(text: string): ReadonlyMap<string, string> {
  return parseLines(text.split(/^membership: *$/m, 1)[0] ?? '', '=');
}

/** Matches numbers as Java prints them: `5`, `5.0`, `1.2345678E7`. Allows up to 20 digits on each side of the dot. */
const NUMBER = /^[+-]?\d{1,20}(?:\.\d{1,20})?(?:[eE][+-]?\d{1,3})?$/;

/** Parses a finite number; null for anything else, such as `NaN` or an empty value. */
export function readNumber(text: string | undefined): number | null {
  if (text === undefined || !NUMBER.test(text)) return null;
  const value = Number(text);
  return Number.isFinite(value) ? value : null;
}

/**
 * Parses a whole number from the answer to `mntr` or `conf`; null if it is missing or invalid. Members with Prometheus
 * metrics print counts as `5.0`.
 */
export function wholeNumber(values: ReadonlyMap<string, string>, key: string): number | null {
  const value = readNumber(values.get(key));
  return value !== null && Number.isSafeInteger(value) ? value : null;
}
