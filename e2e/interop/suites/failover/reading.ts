import { LEAD_MS } from './pace.ts';
import { between, type Truth } from './truth.ts';

export interface Flaw {
  readonly grade: 'false' | 'needless unknown';
  readonly text: string;
}

export const wrong = (text: string): Flaw => ({ grade: 'false', text });
export const needless = (text: string): Flaw => ({ grade: 'needless unknown', text });

/** Something that a person could read at one moment. */
export interface Reading {
  readonly source: string;
  readonly atMs: number;
  /** How old the truth that it describes may be. */
  readonly lagMs: number;
  /** Its text, for the log. */
  readonly text: string;
  /** Set for the last reading of a step: the only truths that it may describe. */
  readonly truths?: readonly Truth[];
  flawsIf(truth: Truth): Iterable<Flaw>;
}

/** Returns the flaws that a reading has whichever of the recent truths it describes. */
export function flawsOf(
  reading: Pick<Reading, 'atMs' | 'lagMs' | 'flawsIf'>,
  truths: readonly Truth[],
): Flaw[] {
  const recent = between(truths, reading.atMs - reading.lagMs, reading.atMs + LEAD_MS);
  const [first = [], ...others] = recent.map((truth) => [...reading.flawsIf(truth)]);
  return first.filter(({ text }) => others.every((flaws) => flaws.some((flaw) => flaw.text === text)));
}
