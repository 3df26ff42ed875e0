import { callEach } from '../call-each.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { type PlaceLostError, SessionLostError } from './recipe-error.ts';
import { finalCause } from './term.ts';

/**
 * State of something that a session holds. `held`: the leader has confirmed it. `unconfirmed` (Curator's SUSPENDED): the
 * session may expire soon or have expired, so stop work that needs mutual exclusion. `lost` and `released` are final.
 */
export type LeaseState = 'held' | 'unconfirmed' | 'lost' | 'released';

/** Tells the owner of an ephemeral node whether it still has it: a lock, a leadership, a membership or a claim. */
export interface Hold {
  readonly state: LeaseState;
  /** Aborts with SessionLostError or PlaceLostError when the state becomes `lost`, but not on release. */
  readonly signal: AbortSignal;
  /**
   * Calls `listener` on every later change of state. `unconfirmed` comes a third of the session timeout before the
   * server can give the node to another client. Returns a function that ends the subscription.
   */
  subscribe(listener: (state: LeaseState) => void): () => void;
}

/** The recipe's side of a `Hold`. Follows the session until `end` is called. */
export class SessionHold implements Hold {
  private readonly client: ZooKeeper;
  private readonly controller = new AbortController();
  private readonly listeners = new Set<(state: LeaseState) => void>();
  private readonly subscriptions: (() => void)[];
  private isReleased = false;
  private reportedState: LeaseState;

  constructor(client: ZooKeeper) {
    this.client = client;
    this.reportedState = this.state;
    const onState = () => {
      const cause = finalCause(client.state);
      if (cause === null) this.notifyListeners();
      else this.end(new SessionLostError(cause));
    };
    this.subscriptions = [client.subscribe(onState), client.confirmation.subscribe(onState)];
    onState();
  }

  get state(): LeaseState {
    if (this.isReleased) return 'released';
    if (this.controller.signal.aborted) return 'lost';
    return this.client.confirmation.isConfirmed ? 'held' : 'unconfirmed';
  }

  get signal(): AbortSignal {
    return this.controller.signal;
  }

  subscribe(listener: (state: LeaseState) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Sets the final state: `lost` with an error, otherwise `released`. */
  end(error?: SessionLostError | PlaceLostError): void {
    if (this.isReleased) return;
    for (const unsubscribe of this.subscriptions.splice(0)) unsubscribe();
    if (error === undefined) this.isReleased = true;
    else this.controller.abort(error);
    this.notifyListeners();
  }

  private notifyListeners(): void {
    const { state, reportedState } = this;
    if (state === reportedState) return;
    this.reportedState = state;
    if (reportedState !== 'lost') callEach(this.listeners, state, this.client.confirmation.onCallbackError);
  }
}
