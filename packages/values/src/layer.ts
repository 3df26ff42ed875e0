export type Bytes = Uint8Array<ArrayBuffer>;

/** The result of one step, with the way back. */
export interface Layer {
  readonly output: Bytes;
  /** Encodes other content in the manner of the step's input; null if the encoding cannot hold it. */
  readonly encode: (content: Bytes) => Bytes | null;
  /** Returns whether `encode` keeps everything that was not edited. */
  readonly isReversible: () => boolean;
}

/** Why a step has no result. */
export interface DecodeFailure {
  /** `other`: the input is not in this encoding. `cut`: it ends early. `large`: the output exceeds the limit. */
  readonly cause: 'other' | 'damaged' | 'cut' | 'large';
  /** The message of zlib. */
  readonly detail?: string;
  /** The output up to the limit, if the cause is `large`. */
  readonly start?: Bytes;
}

export const OTHER: DecodeFailure = { cause: 'other' };

export function isSame(a: Uint8Array, b: Uint8Array | null): boolean {
  if (b === null || a.length !== b.length) return false;
  for (let at = 0; at < a.length; at += 1) if (a[at] !== b[at]) return false;
  return true;
}

export function joined(pieces: readonly Uint8Array[]): Bytes {
  const whole = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

/** Creates a layer that is reversible if encoding its output gives its input. */
export function exactLayer(input: Bytes, output: Bytes, encode: Layer['encode']): Layer {
  return { output, encode, isReversible: () => isSame(input, encode(output)) };
}
