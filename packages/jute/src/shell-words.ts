const isSpace = (char: string | undefined): boolean => char !== undefined && ' \t\n\v\f\r'.includes(char);

/**
 * Splits a line into words like zkCli.sh 3.8. A word that starts with a quote ends at the next quote of the same kind,
 * and both quotes are removed. Quotes inside a word are kept, and there is no escape character. An opening quote that
 * is never closed is dropped.
 */
export function splitWords(line: string): string[] {
  const words: string[] = [];
  let at = 0;
  while (at < line.length) {
    const char = line[at]!;
    if (isSpace(char)) {
      at += 1;
    } else if (char === '"' || char === "'") {
      const end = line.indexOf(char, at + 1);
      if (end >= 0) words.push(line.slice(at + 1, end));
      at = end < 0 ? at + 1 : end + 1;
    } else {
      let end = at + 1;
      while (end < line.length && !isSpace(line[end])) end += 1;
      words.push(line.slice(at, end));
      at = end;
    }
  }
  return words;
}

/**
 * Quotes `text` so that `splitWords` returns it as one word. Returns null for text that cannot be quoted, such as text
 * with a space and both kinds of quotes.
 */
export function quoteWord(text: string): string | null {
  if (text !== '' && !/[ \t\n\v\f\r]/.test(text) && !/^["']/.test(text)) return text;
  if (/[\n\r]/.test(text)) return null;
  if (!text.includes('"')) return `"${text}"`;
  return text.includes("'") ? null : `'${text}'`;
}

/** Quotes a word for a POSIX shell, if it needs that. */
export function shellWord(word: string): string {
  return /^[\w/.,:@=+%-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
