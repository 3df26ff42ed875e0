/** Runs asynchronous actions one at a time, in the order of the calls. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  run<T>(action: () => Promise<T>): Promise<T> {
    const mine = this.#last.then(action);
    // The caller gets the error, and the next action runs anyway.
    this.#last = mine.catch(() => undefined);
    return mine;
  }

  /** Resolves when the actions so far have ended, whether or not they succeeded. */
  async settled(): Promise<void> {
    await this.#last;
  }
}
