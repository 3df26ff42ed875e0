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

/** Splits at blanks. Single and double quotes group text, as in a shell. */
function shellWords(line: string): string[] {
  const words: string[] = [];
  for (const match of line.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g))
    words.push(match[0].replace(/"([^"]*)"|'([^']*)'/g, (_, double, single) => double ?? single));
  return words;
}
