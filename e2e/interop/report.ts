export interface Failure {
  readonly name: string;
  readonly detail: string;
}

/** Returns the name of a failed check and the start of its reason, for the summary at the end of a long log. */
export function inOneLine({ name, detail }: Failure): string {
  return `${name}: ${detail.replace(/\s+/g, ' ').slice(0, 300)}`;
}

/** The results of one suite: passed and failed checks with the reasons, and notes. */
export class SuiteReport {
  readonly name: string;
  readonly failures: Failure[] = [];
  readonly #running = new Set<string>();
  readonly #startedMs = performance.now();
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

  fail(name: string, detail: string): void {
    this.failures.push({ name, detail });
    this.note(`FAILED ${name}\n${detail}`);
  }

  /** Runs one check, and prints its duration. If it rejects, only this check fails. */
  async check(name: string, body: () => Promise<void>): Promise<void> {
    const startedMs = performance.now();
    this.#running.add(name);
    try {
      await body();
      this.pass();
      this.note(`✓ ${name} (${secondsSince(startedMs)})`);
    } catch (error) {
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      this.fail(`${name} (${secondsSince(startedMs)})`, detail);
    }
    this.#running.delete(name);
  }

  /** Prints the totals, and the checks that were still running when the suite ran out of time. */
  conclude(): void {
    for (const name of this.#running) this.note(`UNFINISHED ${name}`);
    this.note(
      `${this.passed} checks passed and ${this.failures.length} failed in ${secondsSince(this.#startedMs)}`,
    );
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

const secondsSince = (ms: number): string => `${((performance.now() - ms) / 1_000).toFixed(1)} s`;

export interface Suite {
  /** A part of a suite is called `SUITE: PART`, and either name selects it. */
  readonly name: string;
  /** With `ci`, the short form runs in CI. With `release`, the suite runs only in a stage of `release-check`, or when it is named. */
  readonly tag: 'ci' | 'release';
  /** Set if the form or the environment chooses none of its checks, so that it is not registered. */
  readonly isEmpty?: boolean;
  /** Set if the suite keeps all cores busy, or has short timeouts that another suite could make it miss. */
  readonly runsAlone?: true;
  /** Time limit of the short form, if ten minutes are not enough. */
  readonly timeoutMinutes?: number;
  /**
   * Reason why the suite depends on timing. If given, CI repeats it once after a failure, and lists it as flaky. Not for
   * suites that check the main uses, durability, undo, audit or access.
   */
  readonly mayRepeat?: string;
  /** Returns why this machine cannot run the suite; null if it can. A suite of CI then fails, and another is skipped. */
  obstacle?(): Promise<string | null>;
  run(report: SuiteReport): Promise<void>;
}
