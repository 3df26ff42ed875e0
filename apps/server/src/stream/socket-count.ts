/** Maximum number of open WebSockets per browser session and in total. Normal use stays well below both. */
const OF_ONE_MAX = 20;
const IN_ALL_MAX = 500;

/** Counts open WebSockets per browser session, including sockets that have not sent their first message. */
export class SocketCount {
  readonly #bySession = new Map<string, number>();
  #all = 0;

  /** Counts a new WebSocket of a browser session. Returns false if the per-session or total limit is reached. */
  take(session: string): boolean {
    const own = this.#bySession.get(session) ?? 0;
    if (own >= OF_ONE_MAX || this.#all >= IN_ALL_MAX) return false;
    this.#bySession.set(session, own + 1);
    this.#all += 1;
    return true;
  }

  /** Notes that a socket was closed. */
  give(session: string): void {
    const own = this.#bySession.get(session) ?? 0;
    if (own === 0) return;
    if (own === 1) this.#bySession.delete(session);
    else this.#bySession.set(session, own - 1);
    this.#all -= 1;
  }
}
