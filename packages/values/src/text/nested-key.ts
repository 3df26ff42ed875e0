/** A line of YAML that is neither blank nor a comment: its indentation, and its key if a property can have that name. */
const LINE = /^( *)(?=[^\s#])(?:["']?([\w.-]+)["']?:(?=\s|$))?/gm;

/** Whether a text has the form of a property's name, such as `spring.redis.host`. */
export function isDottedKey(text: string): boolean {
  return /^[a-z][\w-]*(?:\.[\w-]+)+$/i.test(text);
}

/**
 * Finds a dotted key that YAML spreads over nested lines. As in a properties file, other names may stand before and
 * after it. Returns the offset of the key that completes it; null if there is none.
 */
export function findNestedKey(text: string, dotted: string, matchCase = false): number | null {
  const fold = (key: string): string => (matchCase ? key : key.toLowerCase());
  const wanted = `.${fold(dotted)}.`;
  const parents: { readonly indent: number; readonly tail: string }[] = [];
  for (const { 1: blanks = '', 2: key = '', index } of text.matchAll(LINE)) {
    while ((parents.at(-1)?.indent ?? -1) >= blanks.length) parents.pop();
    const path = `${parents.at(-1)?.tail ?? '.'}${fold(key)}.`;
    if (path.includes(wanted)) return index + blanks.length;
    // Only the end of a path can begin a match, and keeping no more makes the time linear.
    parents.push({ indent: blanks.length, tail: path.slice(-wanted.length) });
  }
  return null;
}
