import { type Bytes, type Decoded, decode, isZlib, STEPS, type Step } from '@vivarium/values';
import type { View } from '../../../../shared/url/tree-search.ts';
import { FORMATS, type Format, guessFormat } from './formats.ts';

/** A value as the page shows it. */
export interface Opened extends Decoded {
  readonly format: Format;
  /** The steps and the format, none of them left to detection. */
  readonly view: View;
}

export const viewOf = (steps: readonly Step[], format?: Format): View =>
  [...steps, ...(format ? [format] : [])].join();

export function stepsOf(view: View): Step[] {
  return view.split(',').flatMap((name) => STEPS.filter((step) => step === name));
}

/** Decodes a value. If `view` names no format, the steps behind its own and the format are detected. */
export function openValue(stored: Bytes, view: View = ''): Opened {
  const chosen = FORMATS.find((each) => view.split(',').includes(each));
  // In saved links, `gzip` alone also stands for zlib.
  const steps = stepsOf(view === 'gzip' && isZlib(stored) ? 'zlib' : view);
  const decoded = decode(stored, steps, chosen === undefined);
  const isMessage = decoded.steps.at(-1) === 'hbase' && decoded.content.length === 0;
  const format = chosen ?? (isMessage ? 'protobuf' : guessFormat(decoded.content));
  return { ...decoded, format, view: viewOf(decoded.steps, format) };
}
