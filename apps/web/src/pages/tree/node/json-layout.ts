/** Maximum length of a text that `layOutJson` formats. */
const LAID_OUT_MAX = 262_144;
/** Maximum indentation depth. Deeper levels are not indented further, so that the formatted text stays small. */
const INDENTED_MAX = 32;

const TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/**
 * Formats JSON by changing only the space between tokens: numbers, escapes and repeated keys stay as written.
 * Returns null for invalid or too long text.
 */
export function layOutJson(text: string): string | null {
  if (text.length > LAID_OUT_MAX || !isJson(text)) return null;
  const tokens = text.match(TOKEN) ?? [];
  const pieces: string[] = [];
  let depth = 0;
  const newLine = () => pieces.push(`\n${'  '.repeat(Math.min(depth, INDENTED_MAX))}`);
  for (const [at, token] of tokens.entries()) {
    const isEmpty = /^[{[]$/.test(tokens[at - 1] ?? '') && /^[}\]]$/.test(token);
    if (token === '}' || token === ']') {
      depth -= 1;
      if (!isEmpty) newLine();
    } else if (/^[{[,]$/.test(tokens[at - 1] ?? '')) newLine();
    pieces.push(token === ':' ? ': ' : token);
    if (token === '{' || token === '[') depth += 1;
  }
  return pieces.join('');
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
