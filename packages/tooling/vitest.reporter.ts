import { MinimalReporter, type TestModule, type TestSpecification } from 'vitest/node';

const PROGRESS_EVERY_MS = 20_000;

/** Prints the progress now and then, and failed tests in full, with their console output. */
export default class ProgressReporter extends MinimalReporter {
  #fileCount = 0;
  #endedCount = 0;
  #timer: NodeJS.Timeout | undefined;

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#fileCount = specifications.length;
    this.#printProgress();
    this.#timer = setInterval(() => this.#printProgress(), PROGRESS_EVERY_MS).unref();
  }

  override onTestModuleEnd(module: TestModule): void {
    super.onTestModuleEnd(module);
    this.#endedCount += 1;
    if (this.#endedCount === this.#fileCount) clearInterval(this.#timer);
  }

  #printProgress(): void {
    const seconds = Math.round((performance.now() - this.start) / 1_000);
    this.log(` ${this.#endedCount} of ${this.#fileCount} test files done after ${seconds} s`);
  }
}
