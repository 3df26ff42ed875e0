const STEP_MS = 1_000;

/** Runs the steps of several ensembles one after another, which costs less CPU time than waking up for each. */
export class StepTimer {
  readonly #steps = new Set<() => void>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Calls `step` about once a second. Returns a function that stops the calls. */
  add(step: () => void): () => void {
    this.#steps.add(step);
    if (this.#steps.size === 1) this.#schedule();
    return () => {
      this.#steps.delete(step);
      if (this.#steps.size === 0) clearTimeout(this.#timer);
    };
  }

  /**
   * The wait begins after the last step. A step that followed its last run by less than a second would put off a read
   * or a finding until the next one, which is also why the timer is not aligned to the clock.
   */
  #schedule(): void {
    clearTimeout(this.#timer);
    if (this.#steps.size > 0) this.#timer = setTimeout(() => this.#run(), STEP_MS);
  }

  #run(): void {
    try {
      for (const step of this.#steps) step();
    } finally {
      this.#schedule();
    }
  }
}
