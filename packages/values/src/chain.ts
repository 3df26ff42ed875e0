import { detectStep } from './detect.ts';
import { guessCharset } from './guess-charset.ts';
import { type Bytes, type DecodeFailure, isSame, type Layer } from './layer.ts';
import { OPENERS, type Step } from './steps.ts';

/** Most bytes that all gzip and zlib steps of one value may produce together. A small value can expand hugely. */
export const UNPACKED_MAX = 16 * 1_048_576;
export const STEPS_MAX = 6;

/** A value after its steps. */
export interface Decoded {
  /** The steps in the order of decoding. If one failed, it is the last. */
  readonly steps: readonly Step[];
  /** The output of the last step; its input if it failed. */
  readonly content: Bytes;
  readonly refusal: DecodeFailure | null;
  /** The position in `steps` of a character set that was detected, but could as well be another; otherwise null. */
  readonly unsure: number | null;
  /** Returns the first step whose reversal would change bytes that were not edited. */
  readonly irreversible: () => Step | undefined;
  /** Runs the steps in reverse. Returns the stored bytes for unchanged content, and the step that cannot encode it. */
  readonly encode: (content: Bytes) => Bytes | Step;
}

/** Runs the `chosen` steps and then, if `detects`, those that it detects. */
export function decode(stored: Bytes, chosen: readonly Step[] = [], detects = true): Decoded {
  const steps: Step[] = [];
  const layers: { readonly step: Step; readonly layer: Layer }[] = [];
  let content = stored;
  let left = UNPACKED_MAX;
  let refusal: DecodeFailure | null = null;
  let unsure: number | null = null;
  while (steps.length < STEPS_MAX && refusal === null) {
    const step = chosen[steps.length] ?? (detects ? detectStep(content) : null);
    if (step === null) break;
    const isGuess = steps.length >= chosen.length && (step === 'gbk' || step === 'latin1');
    if (isGuess && guessCharset(content)?.isSure !== true) unsure = steps.length;
    steps.push(step);
    const found = OPENERS[step](content, left);
    if ('cause' in found) refusal = found;
    else {
      layers.push({ step, layer: found });
      content = found.output;
      if (step === 'gzip' || step === 'zlib') left -= content.length;
    }
  }
  return {
    steps,
    content,
    refusal,
    unsure,
    irreversible: () => layers.find(({ layer }) => !layer.isReversible())?.step,
    encode: (edited) => {
      if (isSame(content, edited)) return stored;
      let bytes = edited;
      for (const { step, layer } of layers.toReversed()) {
        const outer = layer.encode(bytes);
        if (outer === null) return step;
        bytes = outer;
      }
      return bytes;
    },
  };
}

/** Returns whether `contentOf` has something to decode. It takes one pass over most values. */
export function isEncoded(stored: Uint8Array): boolean {
  return detectStep(stored as Bytes) !== null;
}

/** Returns what the detected steps decode, up to the limit; null if they decode nothing. */
export function contentOf(stored: Uint8Array): Uint8Array | null {
  const { content, refusal } = decode(stored as Bytes);
  return refusal?.start ?? (content === stored ? null : content);
}
