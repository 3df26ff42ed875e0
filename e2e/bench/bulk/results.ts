import { Outcomes } from '../dashboard/outcome.ts';
import { summarize } from '../figures.ts';
import type { Readings } from './other-client.ts';

export type Build = 'ours' | 'other';

export const TIME = 'time, s';
export const MEMORY = 'peak memory, MiB';
export const SHELL = 'zkCli.sh deleteall';

/** Highest ratios to release b4e69059, for 50,000 znodes. */
const GOALS: Readings = {
  [`import: ${TIME}`]: 0.2,
  [`import: ${MEMORY}`]: 0.6,
  [`delete: ${TIME}`]: 0.2,
  [`delete: ${MEMORY}`]: 0.6,
};

const rounded = (value: number): number => Number(value.toPrecision(3));

function shown(values: readonly number[]): string {
  const { median, min, max, runs } = summarize(values);
  return runs === 1 ? `${rounded(median)}` : `${rounded(median)} (${rounded(min)} to ${rounded(max)})`;
}

/** The readings of all repetitions. */
export class Results {
  readonly #rows = new Map<string, Record<Build, number[]>>();

  note(cell: string, readings: Readings, build: Build = 'ours'): void {
    for (const [name, value] of Object.entries(readings)) {
      const row = this.#rows.get(`${cell}: ${name}`) ?? { ours: [], other: [] };
      row[build].push(value);
      this.#rows.set(`${cell}: ${name}`, row);
    }
  }

  /** Compares the medians with those of the other checkout and of Apache's shell. */
  outcomes(): Outcomes {
    const outcomes = new Outcomes();
    const compare = (name: string, ours: number[], other: number[], goal?: number): void => {
      const ratio = summarize(ours).median / summarize(other).median;
      outcomes.add({
        name,
        reach: goal === undefined ? '' : `<= ${goal}`,
        figure: `${ratio.toFixed(2)}: ${shown(ours)} against ${shown(other)}`,
        isReached: goal === undefined ? null : ratio <= goal,
      });
    };
    for (const [name, { ours, other }] of this.#rows) {
      if (other.length > 0) compare(name, ours, other, GOALS[name]);
      else outcomes.add({ name, reach: '', figure: shown(ours), isReached: null });
    }
    const [ours, shell] = ['delete', SHELL].map((cell) => this.#rows.get(`${cell}: ${TIME}`)?.ours);
    if (ours && shell) compare(`delete against ${SHELL}: ${TIME}`, ours, shell, 1);
    const [zip, lines] = ['zip', 'jsonl'].map((cell) => this.#rows.get(`${cell}: download, s`)?.ours);
    if (zip && lines) compare('zip against jsonl: download, s', zip, lines, 3);
    return outcomes;
  }
}
