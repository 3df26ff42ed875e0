import type { Stat } from '@vivarium/jute';

const TEXT_CHARS_MAX = 200;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what makes data unreadable.
const UNPRINTABLE = /[\u0000-\u0008\u000e-\u001f\u007f\ufffd]/;

/** The properties of a znode that are needed to display a recipe. */
export interface NodeFacts {
  readonly name: string;
  readonly path: string;
  readonly stat: Stat;
  /** Null if the znode has no data, may not be read, or is masked. */
  readonly data: Uint8Array | null;
  readonly isMasked?: boolean;
}

/** Returns the fields in which a recipe's view shows the value of a znode. */
export function shownValue({ data, isMasked }: NodeFacts): { text: string | null; isMasked?: true } {
  return isMasked ? { text: null, isMasked } : { text: textOf(data) };
}

/** Returns the beginning of the data as text; null if the data is not text. */
function textOf(data: Uint8Array | null): string | null {
  if (data === null || data.length === 0) return null;
  // With `stream: true`, the decoder drops a multi-byte character that is cut off at the end.
  const text = new TextDecoder().decode(data.subarray(0, TEXT_CHARS_MAX * 4), { stream: true });
  return UNPRINTABLE.test(text) ? null : text.slice(0, TEXT_CHARS_MAX);
}
