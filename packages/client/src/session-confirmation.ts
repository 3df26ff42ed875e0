import { callEach } from './call-each.ts';

/** Whether the session is certain to exist for another third of its timeout. Recipes warn their holders by it. */
export class SessionConfirmation {
  /** Receives the exceptions of listeners, also of those that recipes call. */
  readonly onCallbackError: (error: unknown) => void;
  private readonly read: () => boolean;
  private readonly listeners = new Set<(isConfirmed: boolean) => void>();
  private told = false;

  constructor(read: () => boolean, onCallbackError: (error: unknown) => void) {
    this.read = read;
    this.onCallbackError = onCallbackError;
  }

  /** Computed from the clock on each read, so it is also right just after the process was paused. */
  get isConfirmed(): boolean {
    return this.read();
  }

  /** Calls `listener` on every later change. Returns a function that ends the subscription. */
  subscribe(listener: (isConfirmed: boolean) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Notifies the listeners if the value has changed. The client calls this on each tick of its timer. */
  check(): void {
    if (this.isConfirmed === this.told) return;
    this.told = !this.told;
    callEach(this.listeners, this.told, this.onCallbackError);
  }
}
