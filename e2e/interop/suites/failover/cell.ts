import type { FailoverView } from '@vivarium/contract';
import { describeOutages, gradeRecords, type History } from './grade-records.ts';
import { type Flaw, flawsOf, type Reading } from './reading.ts';
import { between, describeTruth } from './truth.ts';

/** What one user read during one event, and what really happened. */
export interface Evidence extends History {
  readonly readings: readonly Reading[];
  readonly records: readonly FailoverView[];
}

export interface Cell {
  readonly name: string;
  /** The worst grade of anything that was read. */
  readonly grade: Flaw['grade'] | 'right';
  readonly reasons: readonly string[];
}

const clock = (atMs: number): string => new Date(atMs).toISOString().slice(11, 23);

export function gradeCell(name: string, evidence: Evidence): Cell {
  const { readings, records, truths } = evidence;
  const found = new Map<string, { grade: Flaw['grade']; times: number[] }>();
  const add = (source: string, { grade, text }: Flaw, ...times: number[]): void => {
    const reason = `[${grade}] ${source}: ${text}`;
    found.set(reason, { grade, times: [...(found.get(reason)?.times ?? []), ...times] });
  };
  for (const reading of readings)
    for (const flaw of flawsOf(reading, reading.truths ?? truths)) add(reading.source, flaw, reading.atMs);
  for (const flaw of gradeRecords(records, evidence)) add('records', flaw);
  if (found.size === 0) return { name, grade: 'right', reasons: describeOutages(records, evidence) };

  const reasons = [...found].map(([reason, { times }]) =>
    times.length === 0 ? reason : `${reason} (${clock(Math.min(...times))} to ${clock(Math.max(...times))})`,
  );
  const isFalse = [...found.values()].some(({ grade }) => grade === 'false');
  return { name, grade: isFalse ? 'false' : 'needless unknown', reasons: reasons.sort() };
}

/** Returns each change of the truth and of what was read in the order of time, and then the epochs and records. */
export function logOf({ readings, truths, terms, records }: Evidence): string {
  const facts = between(truths, readings[0]?.atMs ?? 0, Date.now()).map((truth) => ({
    source: 'TRUTH',
    atMs: truth.atMs,
    text: describeTruth(truth),
  }));
  const last = new Map<string, string>();
  const lines: string[] = [];
  for (const { source, atMs, text } of [...facts, ...readings].sort((a, b) => a.atMs - b.atMs)) {
    if (last.get(source) !== text) lines.push(`${clock(atMs)} ${source} ${text}`);
    last.set(source, text);
  }
  return [...lines, ...[...terms, ...records].map((each) => JSON.stringify(each)), ''].join('\n');
}
