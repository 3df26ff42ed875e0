/**
 * Returns the system properties (`-Dkey=value`) in a line of JVM options, so that scripts for Apache's server
 * also configure ours. Ignores all other options.
 */
export function systemProperties(flags: string): Map<string, string> {
  const properties = new Map<string, string>();
  for (const word of shellWords(flags)) {
    if (!word.startsWith('-D')) continue;
    const equals = word.indexOf('=');
    const key = equals < 0 ? word.slice(2) : word.slice(2, equals);
    if (key !== '') properties.set(key, equals < 0 ? '' : word.slice(equals + 1));
  }
  return properties;
}

/** Returns `flags` followed by `more`, quoted so that each of `more` stays one option, whatever it contains. */
export function withFlags(flags: string, more: readonly string[]): string {
  const quoted = (word: string): string =>
    /^[\w.,:=/+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`;
  return [...shellWords(flags), ...more].map(quoted).join(' ');
}

/** Returns the keys of `-D` options that are followed by a word that is no option: their value is cut at a blank. */
export function cutProperties(flags: string): string[] {
  const words = shellWords(flags);
  const cut = words.filter((word, at) => word.startsWith('-D') && words[at + 1]?.startsWith('-') === false);
  return cut.map((word) => word.slice(2).split('=', 1)[0] as string);
}

/** Splits at blanks. Single and double quotes group text, as in a shell. */
function shellWords(line: string): string[] {
  const words: string[] = [];
  for (const match of line.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g))
    words.push(match[0].replace(/"([^"]*)"|'([^']*)'/g, (_, double, single) => double ?? single));
  return words;
}
