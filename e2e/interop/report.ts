import { DataLoss } from '../harness/data-loss.ts';

export interface Failure {
  readonly name: string;
  readonly detail: string;
  /** True for data loss, which counts as a failure even if a retry would pass. */
  readonly isFinal: boolean;
}

/** The results of one suite: passed and failed checks with the reasons, and notes. */
export class SuiteReport {
  readonly name: string;
  readonly failures: Failure[] = [];
  /** Checks that failed in a first run of the suite, and passed when it was repeated. */
  readonly flaky: Failure[] = [];
  passed = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** Prints a line immediately, labelled with the name of the suite. */
  note(text: string): void {
    for (const line of text.split('\n')) process.stdout.write(`[${this.name}] ${line}\n`);
  }

  pass(): void {
    this.passed += 1;
  }

  fail(name: string, detail: string, isFinal = false): void {
    this.failures.push({ name, detail, isFinal });
    this.note(`FAILED ${name}\n${detail}`);
  }

  /** Runs one check. If it rejects, only this check fails. */
  async check(name: string, body: () => Promise<void>): Promise<void> {
    try {
      await body();
      this.pass();
    } catch (error) {
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      this.fail(name, detail, error instanceof DataLoss);
    }
  }

  /** Compares two texts line by line. If they differ, reports the first differing lines and a few lines of context. */
  compare(name: string, apache: string, vivarium: string): void {
    const detail = firstDifference(apache.split('\n'), vivarium.split('\n'));
    if (detail === undefined) this.pass();
    else this.fail(name, detail);
  }
}

const contextLines = 4;
const shownLines = 8;

/** Describes the first difference between two lists of lines; undefined when they are equal. */
export function firstDifference(apache: readonly string[], vivarium: readonly string[]): string | undefined {
  const longest = Math.max(apache.length, vivarium.length);
  for (let at = 0; at < longest; at += 1) {
    if (apache[at] === vivarium[at]) continue;
    const before = apache.slice(Math.max(0, at - contextLines), at).map((line) => `    ${line}`);
    const theirs = apache.slice(at, at + shownLines).map((line) => `  apache   ${line}`);
    const ours = vivarium.slice(at, at + shownLines).map((line) => `  vivarium ${line}`);
    return [`line ${at + 1} differs`, ...before, ...theirs, ...ours].join('\n');
  }
  return undefined;
}

export interface Suite {
  readonly name: string;
  run(report: SuiteReport): Promise<void>;
}
