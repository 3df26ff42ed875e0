import { isJson } from './json-layout.ts';
import { JsonTokens } from './json-tokens.ts';

type ExpectedToken = 'value' | 'key' | 'colon' | 'next';

/** Returns the offset of the first token that breaks JSON; null for valid text. `JSON.parse` does not always say it. */
export function jsonMistake(text: string): number | null {
  if (isJson(text)) return null;
  const tokens = new JsonTokens(text);
  let expected: ExpectedToken | null = 'value';
  for (let at = 0; at < tokens.count; at += 1) {
    expected = after(tokens, at, expected);
    if (expected === null) return tokens.starts[at] as number;
  }
  return tokens.ends.at(-1) ?? 0;
}

/** Returns the first key that an object of valid JSON has twice. Most parsers silently use the last entry. */
export function repeatedKeyIn(text: string): { readonly key: string; readonly at: number } | null {
  const tokens = new JsonTokens(text);
  const open: Set<string>[] = [];
  for (const [index, at] of tokens.starts.entries()) {
    if (text[at] === '{') open.push(new Set());
    else if (text[at] === '}') open.pop();
    else if (text[tokens.starts[index + 1] ?? -1] === ':') {
      const key: string = JSON.parse(tokens.token(index));
      if (open.at(-1)?.has(key)) return { key, at };
      open.at(-1)?.add(key);
    }
  }
  return null;
}

/** Returns what must follow a token; null if the token is not the one expected. */
function after(tokens: JsonTokens, at: number, expected: ExpectedToken): ExpectedToken | null {
  const token = tokens.token(at);
  const [isOpen, isInArray] = [(tokens.depths[at - 1] ?? 0) > 0, tokens.inArray[at - 1]];
  if (token === ']' || token === '}') {
    const mayClose = expected === 'next' || tokens.place(at) === 'empty';
    return isOpen && mayClose && isInArray === (token === ']') ? 'next' : null;
  }
  if (expected === 'next') return token === ',' && isOpen ? (isInArray ? 'value' : 'key') : null;
  if (expected === 'colon') return token === ':' ? 'value' : null;
  if (expected === 'key') return token.startsWith('"') && isJson(token) ? 'colon' : null;
  return token === '[' ? 'value' : token === '{' ? 'key' : isJson(token) ? 'next' : null;
}
