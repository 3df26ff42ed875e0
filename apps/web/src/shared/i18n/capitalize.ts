/** Returns a text with a capital first letter, for the start of a sentence. */
export function capitalize(text: unknown): string {
  return String(text).replace(/^./u, (first) => first.toUpperCase());
}
