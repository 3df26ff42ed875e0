import type { Stat } from '@vivarium/jute';

const TEXT_CHARS_MAX = 200;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what makes data unreadable.
const UNPRINTABLE = /[\u0000-\u0008\u000e-\u001f\u007f\ufffd]/;

/** The properties of a znode that are needed to display a recipe. */
export interface NodeFacts {
  readonly name: string;
  readonly path: string;
  readonly stat: Stat;
  /** Null if the znode has no data or may not be read. */
  readonly data: Uint8Array | null;
}

/** Returns the beginning of the data as text; null if the data is not text. */
export function textOf(data: Uint8Array | null): string | null {
  if (data === null || data.length === 0) return null;
  // With `stream: true`, the decoder drops a multi-byte character that is cut off at the end.
  const text = new TextDecoder().decode(data.subarray(0, TEXT_CHARS_MAX * 4), { stream: true });
  return UNPRINTABLE.test(text) ? null : text.slice(0, TEXT_CHARS_MAX);
}
