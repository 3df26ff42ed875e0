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

  fail(name: string, detail: string): void {
    this.failures.push({ name, detail });
    this.note(`FAILED ${name}\n${detail}`);
  }

  /** Runs one check. If it rejects, only this check fails. */
  async check(name: string, body: () => Promise<void>): Promise<void> {
    try {
      await body();
      this.pass();
    } catch (error) {
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      this.fail(name, detail);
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

/** Whether a test of another project's client is about ACLs or logins, judged by its name. It is never run again. */
export const isAboutAccess = (test: string): boolean => /acl|auth|sasl|security/i.test(test);

export interface Suite {
  readonly name: string;
  /**
   * Reason why the suite depends on timing. If given, CI repeats it once after a failure, and lists the checks
   * that pass only then as flaky. Not for suites that check durability, undo, audit or access.
   */
  readonly mayRepeat?: string;
  run(report: SuiteReport): Promise<void>;
}
