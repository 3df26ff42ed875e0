import { CALL } from '../option-names.ts';
import { readOptions } from '../read-options.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { type Hold, type LeaseState, SessionHold } from './hold.ts';
import type { LinePosition } from './line.ts';
import { PlaceLostError, SessionLostError } from './recipe-error.ts';
import { type RecipeOptions, within } from './term.ts';

/** A lock or leadership, held while the owner's sequential node is first in line. */
export class Lease implements Hold {
  /** Path of the node that holds the lease. */
  readonly path: string;
  /**
   * Fencing token: the node's czxid. Every later holder has a greater one. A resource that remembers the greatest token
   * can therefore refuse a former holder that does not know yet that it has lost the lease.
   */
  readonly token: number;
  private readonly client: ZooKeeper;
  private readonly place: LinePosition;
  private readonly hold: SessionHold;
  private released: Promise<void> | null = null;

  constructor(client: ZooKeeper, place: LinePosition) {
    this.client = client;
    this.place = place;
    this.path = place.path;
    this.token = place.czxid;
    this.hold = new SessionHold(client);
    void place.lost.then((error) => this.hold.end(error));
  }

  get state(): LeaseState {
    return this.hold.state;
  }

  /**
   * Calls `listener` on every later change of state. `unconfirmed` comes a third of the session timeout before another
   * client can get the lease. Returns a function that ends the subscription.
   */
  subscribe(listener: (state: LeaseState) => void): () => void {
    return this.hold.subscribe(listener);
  }

  /**
   * A signal that aborts with SessionLostError or PlaceLostError when the lease is lost, but not on release. Pass it to
   * the work that the lease protects.
   */
  get signal(): AbortSignal {
    return this.hold.signal;
  }

  /**
   * Releases the lease by deleting its node, retrying for as long as the connection is down. A deadline only limits how
   * long the caller waits; the retries continue. Also resolves if the lease was already lost.
   */
  release(given: RecipeOptions = {}, ...stray: []): Promise<void> {
    const options = readOptions('release(options)', CALL, given, stray);
    this.released ??= this.place.leave();
    this.hold.end();
    const gone = this.released;
    return within(this.client, options, (term) => term.until(gone)).catch((error) => {
      if (!(error instanceof SessionLostError || error instanceof PlaceLostError)) throw error;
    });
  }

  /** Releases the lease at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }
}
