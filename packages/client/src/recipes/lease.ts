import type { ZooKeeper } from '../zookeeper.ts';
import type { Place } from './line.ts';
import { PlaceLostError, SessionLostError } from './recipe-error.ts';
import { finalCause, type RecipeOptions, within } from './term.ts';

/**
 * State of a lease. `held`: the session is connected. `unconfirmed`: there is no connection and the session may have
 * expired, so do not start work that needs mutual exclusion. `lost` and `released` are final.
 */
export type LeaseState = 'held' | 'unconfirmed' | 'lost' | 'released';

/** A lock or leadership, held while the owner's sequential node is first in line. */
export class Lease {
  /** Path of the node that holds the lease. */
  readonly path: string;
  /**
   * Fencing token: the node's czxid. Every later holder has a greater one. A resource that remembers the greatest token
   * can therefore refuse a former holder that does not know yet that it has lost the lease.
   */
  readonly token: number;
  private readonly client: ZooKeeper;
  private readonly place: Place;
  private readonly controller = new AbortController();
  private readonly unsubscribe: () => void;
  private released: Promise<void> | null = null;

  constructor(client: ZooKeeper, place: Place) {
    this.client = client;
    this.place = place;
    this.path = place.path;
    this.token = place.czxid;
    const look = () => {
      const cause = finalCause(client.state);
      if (cause !== null) this.lose(new SessionLostError(cause));
    };
    this.unsubscribe = client.subscribe(look);
    void place.lost.then((error) => this.lose(error));
    look();
  }

  get state(): LeaseState {
    if (this.released !== null) return 'released';
    if (this.controller.signal.aborted) return 'lost';
    return this.client.state.name === 'connected' ? 'held' : 'unconfirmed';
  }

  /**
   * A signal that aborts with SessionLostError or PlaceLostError when the lease is lost, but not on release. Pass it to
   * the work that the lease protects.
   */
  get signal(): AbortSignal {
    return this.controller.signal;
  }

  /**
   * Releases the lease by deleting its node, retrying for as long as the connection is down. A deadline only limits how
   * long the caller waits; the retries continue. Also resolves if the lease was already lost.
   */
  release(options: RecipeOptions = {}): Promise<void> {
    this.unsubscribe();
    this.released ??= this.place.leave();
    const gone = this.released;
    return within(this.client, options, (term) => term.until(gone)).catch((error) => {
      if (!(error instanceof SessionLostError || error instanceof PlaceLostError)) throw error;
    });
  }

  /** Releases the lease at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  private lose(error: SessionLostError | PlaceLostError): void {
    if (this.released !== null) return;
    this.unsubscribe();
    this.controller.abort(error);
  }
}
