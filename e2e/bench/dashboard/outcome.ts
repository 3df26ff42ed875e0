import { summarize } from '../figures.ts';

/** One row of the dashboard benchmark's result table. */
export interface Outcome {
  readonly name: string;
  readonly reach: string;
  readonly figure: string;
  /** Whether the measurement met its goal; null if the case has no goal. */
  readonly isReached: boolean | null;
}

/** Prints each case as soon as it is measured, and all of them as a table at the end. */
export class Outcomes {
  readonly #all: Outcome[] = [];

  add(outcome: Outcome): void {
    this.#all.push(outcome);
    console.error(`${outcome.name}: ${outcome.figure}${verdictOf(outcome)}`);
  }

  table(): string {
    const lines = this.#all.map(
      (each) => `| ${each.name} | ${each.reach} | ${each.figure} | ${verdictOf(each).slice(2)} |`,
    );
    return ['| Case | to reach | measured | |', '|---|---|---|---|', ...lines].join('\n');
  }

  missed(): string[] {
    return this.#all.filter(({ isReached }) => isReached === false).map(({ name }) => name);
  }
}

function verdictOf({ isReached }: Outcome): string {
  return isReached === null ? '' : isReached ? ', reached' : ', NOT REACHED';
}

export function ms(value: number): string {
  return value < 1_000 ? `${Math.round(value)} ms` : `${(value / 1_000).toFixed(2)} s`;
}

/** Formats the median, minimum and maximum of times in ms. */
export function spread(values: readonly number[]): string {
  const { median, min, max } = summarize(values);
  return values.length === 1 ? ms(median) : `${ms(median)} (${ms(min)} to ${ms(max)})`;
}

/** Returns a quantile of the values. `share` is from 0 to 1; for example, 0.99 gives the 99th percentile. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN;
}

export const FRAME_MS_MAX = 50;

/** Formats frame times: the 99th percentile, and how many frames took longer than allowed. */
export function framesText(gapsMs: readonly number[]): string {
  const longer = gapsMs.filter((gap) => gap > FRAME_MS_MAX);
  const worst =
    longer.length === 0
      ? ''
      : `, ${longer.length} of ${gapsMs.length} longer than 50 ms, worst ${ms(Math.max(...longer))}`;
  return `frames p99 ${ms(quantile(gapsMs, 0.99))}${worst}`;
}
