type Close = () => void | Promise<void>;

/** Closes what was opened, in reverse order, so that each service outlives those that use it. */
export class CloseStack {
  readonly #steps: Close[] = [];

  /** Runs `open` with a new stack. If it throws, closes everything that it has opened so far. */
  static async open<T>(open: (stack: CloseStack) => Promise<T>): Promise<T> {
    const stack = new CloseStack();
    try {
      return await open(stack);
    } catch (error) {
      // The error of the start names the cause, so an error while closing must not replace it.
      await stack.close().catch(() => undefined);
      throw error;
    }
  }

  /** Adds a service, and returns it. */
  use<T extends { close: Close }>(service: T): T {
    this.defer(() => service.close());
    return service;
  }

  defer(close: Close): void {
    this.#steps.push(close);
  }

  /** Runs every step once, also after one has failed. Rejects with the first error. */
  async close(): Promise<void> {
    const errors: unknown[] = [];
    for (const step of this.#steps.splice(0).reverse()) {
      try {
        await step();
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  }
}
