// The server side of one browser tab's WebSocket. It sends the tab (the "page") only the changes that it needs and has
// permission to see, and keeps a slow tab from using unlimited memory.
//
// - The page sends `hello` with a single-use ticket, `look` to say what it is showing, and `ping`.
// - The server sends a `batch` of changes, a `reset` with the complete state, `pong`, and the heartbeat `alive`.
// - Changes are held while the socket has unsent bytes. They remain the objects that all pages share, not copies.
// - The socket is stuck when a reset is waiting for those bytes to be sent.
//
// For example, a tab on a slow network stops reading, so its changes are held. If it catches up soon, it gets them in
// one batch. If they exceed 512 KiB, they are dropped, and the tab gets a reset once the socket has drained. A socket
// that is stuck for 30 seconds is closed, and the tab reconnects.

import { parseObject } from '@vivarium/base';
import {
  type Change,
  type FaultCode,
  type FollowedRecipe,
  HEARTBEAT_MS,
  type JobView,
  PAGE_MESSAGE_RIGHTS,
  type PageMessage,
  pageMessage,
  QUEUE_BYTES_MAX,
  type Right,
  type ServerMessage,
  type Since,
} from '@vivarium/contract';
import type { WebSocket } from 'ws';
import { faultOf } from '../base/faults.ts';
import { matchesSchema } from '../base/matches-schema.ts';
import { batchBytes, textOf } from './batch-text.ts';
import type { PageState, StreamHub, Subscriber } from './hub.ts';
import { isOnlyForInView, ShownZnodes } from './shown-znodes.ts';
import { mergeBatches, Throttle } from './throttle.ts';

/** A socket whose send buffer stays full for this long is closed. The page reconnects by itself. */
const STUCK_MS = 30_000;
/** Kinds of changes that only the Overview page needs. */
const OF_OVERVIEW: ReadonlySet<Change['kind']> = new Set(['outline', 'notices']);
const HELLO_MS = 5_000;
const MESSAGES_PER_SECOND_MAX = 50;

export interface PageSocketOptions {
  readonly socket: WebSocket;
  readonly hub: StreamHub;
  /** Only the jobs, if there is no running ensemble to describe. */
  readonly state: () => PageState | Pick<PageState, 'jobs'>;
  /** Name of the signed-in user; missing if the page was opened with a sign-in URL from the terminal. */
  readonly person?: string | undefined;
  /** Redeems the single-use ticket from the page's first message; returns false to refuse the socket. */
  readonly admit: (ticket: string) => boolean;
  /** Whether the user's sign-in session still exists. Checked for each message. */
  readonly isWelcome: () => boolean;
  /** Error code to send to the page when its sign-in session has ended. */
  readonly noSession: FaultCode;
  /** Whether the user has the right that a message requires. Checked for each message. */
  readonly may: (right: Right) => boolean;
  /** Returns a replacer for JSON.stringify that hides what this page may not see; null if it may see everything. */
  readonly hide: () => ((field: string, value: unknown) => unknown) | null;
  /** Returns a change without the parts that this page may not see. */
  readonly shown: (change: Change) => Change;
  /** Whether the user may see this job. */
  readonly seesJob: (job: JobView) => boolean;
  /** Returns a job without the parts that the user may not see. */
  readonly shownJob: (job: JobView) => JobView;
  /** Called when the page starts to show the outline: the Overview's summary of the largest subtrees. */
  readonly onOutline?: () => void;
  /** Called when the page subscribes to live updates of recipes. */
  readonly onRecipes?: () => void;
}

/** The WebSocket connection to one browser page. */
export class PageSocket implements Subscriber {
  readonly #options: PageSocketOptions;
  #znodes = new ShownZnodes();
  #owesPong = false;
  #seesOutline = false;
  #recipes: readonly FollowedRecipe[] = [];
  #seq = 0;
  readonly #throttle = new Throttle();
  /** Sequence number of the last change that was reported to `#throttle`, which limits how often the page gets updates. */
  #notedSeq = 0;
  #isAdmitted = false;
  /** When sending stopped because the socket's send buffer was full; null while sending works. */
  #stuckAtMs: number | null = null;
  /** Changes that wait until the socket has drained, and the length of their JSON. */
  #held: { readonly changes: Change[]; length: number } | null = null;
  #second = { startMs: 0, messages: 0 };
  #spokeAtMs = 0;
  readonly #beat: ReturnType<typeof setInterval>;
  readonly #hello: ReturnType<typeof setTimeout>;

  get person(): string | undefined {
    return this.#options.person;
  }

  constructor(options: PageSocketOptions) {
    this.#options = options;
    const { socket } = options;
    socket.on('message', (data, isBinary) => this.#receive(isBinary ? '' : String(data)));
    socket.on('close', () => this.#end());
    socket.on('error', () => socket.terminate());
    this.#hello = setTimeout(() => socket.close(1008, 'no hello'), HELLO_MS);
    this.#beat = setInterval(() => this.#tick(), HEARTBEAT_MS / 5);
  }

  get znodes(): ShownZnodes {
    return this.#znodes;
  }

  sees(path: string): boolean {
    return this.#znodes.has(path);
  }

  seesOutline(): boolean {
    return this.#seesOutline;
  }

  recipes(): readonly FollowedRecipe[] {
    return this.#recipes;
  }

  flush(): void {
    if (!this.#isAdmitted) return;
    this.#sendDue();
    if (!this.#owesPong || this.#held !== null || this.#stuckAtMs !== null) return;
    this.#owesPong = false;
    this.#send({ type: 'pong', seq: this.#seq, nowMs: this.#options.hub.nowMs });
  }

  #sendDue(): void {
    const { hub, socket } = this.#options;
    if (this.#stuckAtMs !== null) {
      if (socket.bufferedAmount > 0) return;
      this.#stuckAtMs = null;
      this.#reset();
      return;
    }
    if (this.#held !== null && socket.bufferedAmount === 0) {
      const { changes } = this.#held;
      this.#held = null;
      this.#sendBatch(changes);
    }
    if (!this.#isDue()) return;
    const changes = hub.since(this.#seq);
    if (changes === null) {
      this.#reset();
      return;
    }
    this.#seq = hub.seq;
    const mine = changes.filter((change) => this.#concerns(change));
    if (mine.length === 0) return;
    this.#throttle.sent(hub.nowMs);
    this.#sendBatch(this.#throttle.isImmediate ? mine : mergeBatches(mine));
  }

  #isDue(): boolean {
    const { hub } = this.#options;
    if (this.#throttle.isImmediate) return true;
    const fresh = hub.since(Math.max(this.#seq, this.#notedSeq));
    this.#notedSeq = hub.seq;
    // If the unsent changes are no longer in the hub's ring buffer, the page needs the complete state again. This
    // happens after `StreamHub.renew` or a burst of changes.
    if (fresh === null) return true;
    for (const change of fresh) if (this.#concerns(change)) this.#throttle.note(change);
    return this.#throttle.isDue(hub.nowMs, hub.seq - this.#seq);
  }

  #concerns(change: Change): boolean {
    if (change.kind === 'job') return this.#options.seesJob(change.job);
    if (OF_OVERVIEW.has(change.kind)) return this.#seesOutline;
    if (change.kind === 'recipe') {
      const { path, as } = change.recipe;
      return this.#recipes.some((followed) => followed.path === path && followed.as === as);
    }
    return (change.kind !== 'znode' && change.kind !== 'listing') || this.#znodes.concerns(change);
  }

  #receive(text: string): void {
    const { socket, isWelcome, may } = this.#options;
    if (!isWelcome()) {
      this.#refuse(this.#options.noSession);
      return;
    }
    if (this.#isTooFast()) {
      this.#refuse('TOO_MANY');
      return;
    }
    const message = parse(text);
    if (message === null) {
      this.#refuse('BAD_REQUEST');
      return;
    }
    if (!may(PAGE_MESSAGE_RIGHTS[message.type])) {
      this.#refuseAccess();
      return;
    }
    if (message.type === 'hello') {
      this.#greet(message);
      return;
    }
    if (!this.#isAdmitted) {
      socket.close(1008, 'hello first');
      return;
    }
    if (message.type === 'ping') this.#owesPong = true;
    else this.#updateSubscription(message);
    this.flush();
  }

  #updateSubscription(message: PageMessage & { type: 'look' }): void {
    const { hub } = this.#options;
    const before = this.#znodes;
    this.#znodes = new ShownZnodes(message);
    hub.viewChanged(this.#znodes.addedSince(before));
    const seq = message.inView?.seq;
    const missed = seq === undefined ? [] : this.#znodes.missedSince(before, hub.since(seq));
    if (missed.length > 0 && this.#stuckAtMs === null) this.#sendBatch(missed);
    const sawOutline = this.#seesOutline;
    this.#seesOutline = message.outline === true && message.hidden !== true;
    if (this.#seesOutline && !sawOutline) this.#options.onOutline?.();
    this.#recipes = message.recipes ?? [];
    if (this.#recipes.length > 0) this.#options.onRecipes?.();
    this.#throttle.set(message.figuresMs ?? 0, message.hidden === true, message.outline === true);
  }

  #greet(message: PageMessage & { type: 'hello' }): void {
    const { hub, admit } = this.#options;
    if (this.#isAdmitted || !admit(message.ticket)) {
      this.#refuse(this.#options.noSession);
      return;
    }
    clearTimeout(this.#hello);
    this.#isAdmitted = true;
    hub.add(this);
    const missed = this.#changesSince(message.since);
    if (missed === null) {
      this.#reset(message.servedAt);
      return;
    }
    // Send all missed znode changes: the server does not know which znodes the page showed before it reconnected.
    this.#seq = hub.seq;
    this.#sendBatch(
      missed.filter((change) => (change.kind === 'job' ? this.#concerns(change) : !isOnlyForInView(change))),
    );
  }

  #changesSince(position: Since | undefined): readonly Change[] | null {
    const { hub } = this.#options;
    return position?.stream === hub.stream ? hub.since(position.seq) : null;
  }

  #reset(servedAt?: Since): void {
    const { hub, state, shown, socket } = this.#options;
    this.#held = null;
    if (socket.bufferedAmount > 0) {
      this.#stuckAtMs = hub.nowMs;
      return;
    }
    const current = state();
    if (!('ensemble' in current)) {
      this.#seq = hub.seq;
      this.#sendBatch(current.jobs.filter(this.#options.seesJob).map((job) => ({ kind: 'job', job })));
      return;
    }
    const message = hub.reset(current);
    const own = shown({ kind: 'guard', guard: message.guard });
    if (own.kind === 'guard') message.guard = own.guard;
    message.jobs = message.jobs.filter(this.#options.seesJob).map(this.#options.shownJob);
    const missed = this.#changesSince(servedAt)?.filter((change) => this.#concerns(change));
    if (missed !== undefined) message.missed = this.#asShown(missed);
    this.#seq = message.seq;
    this.#throttle.sent(message.nowMs);
    this.#send(message);
    // A reset message does not contain these, and their changes may have been skipped.
    hub.viewChanged([...this.#znodes.named]);
    if (this.#seesOutline) this.#options.onOutline?.();
  }

  #sendBatch(changes: readonly Change[]): void {
    const { hub, hide, socket } = this.#options;
    if (socket.bufferedAmount > 0 || this.#held !== null) {
      this.#hold(changes);
      return;
    }
    const mine = this.#asShown(changes);
    if (hide() === null) this.#sendText(batchBytes(this.#seq, hub.nowMs, mine));
    else this.#send({ type: 'batch', seq: this.#seq, nowMs: hub.nowMs, changes: mine });
  }

  #asShown(changes: readonly Change[]): Change[] {
    const { shown, shownJob } = this.#options;
    return changes.map((change) =>
      change.kind === 'job' ? { ...change, job: shownJob(change.job) } : shown(change),
    );
  }

  #hold(changes: readonly Change[]): void {
    this.#held ??= { changes: [], length: 0 };
    for (const change of changes) {
      this.#held.changes.push(change);
      this.#held.length += textOf(this.#seq, change).length;
    }
    if (this.#held.length > QUEUE_BYTES_MAX) this.#reset();
  }

  #send(message: ServerMessage): void {
    const hide = this.#options.hide();
    this.#sendText(hide === null ? JSON.stringify(message) : JSON.stringify(message, hide));
  }

  #sendText(text: string | Buffer): void {
    const { socket, hub } = this.#options;
    if (socket.readyState !== socket.OPEN) return;
    this.#spokeAtMs = hub.nowMs;
    socket.send(text, { binary: false }, this.#sent);
  }

  readonly #sent = (error?: Error | null): void => {
    if (!error && (this.#held !== null || this.#stuckAtMs !== null)) this.flush();
  };

  #tick(): void {
    const { socket, hub, isWelcome, may } = this.#options;
    if (this.#isAdmitted && !(isWelcome() && may('view'))) {
      this.#refuseAccess();
      return;
    }
    if (this.#stuckAtMs !== null && hub.nowMs - this.#stuckAtMs > STUCK_MS) {
      socket.close(1013, 'not reading');
      return;
    }
    this.flush();
    const isDue = hub.nowMs - this.#spokeAtMs >= HEARTBEAT_MS * 0.8;
    // The heartbeat's `seq` says that the page has all changes up to it, so it must not overtake held ones.
    if (this.#isAdmitted && isDue && socket.bufferedAmount === 0)
      this.#send({ type: 'alive', seq: this.#seq, nowMs: hub.nowMs });
  }

  #isTooFast(): boolean {
    const nowMs = this.#options.hub.nowMs;
    if (nowMs - this.#second.startMs >= 1_000) this.#second = { startMs: nowMs, messages: 0 };
    this.#second.messages += 1;
    return this.#second.messages > MESSAGES_PER_SECOND_MAX;
  }

  /** Reports an ended sign-in session instead of a missing permission if the session has ended since the last check. */
  #refuseAccess(): void {
    const { isWelcome, noSession } = this.#options;
    this.#refuse(isWelcome() ? 'NO_RIGHT' : noSession);
  }

  #refuse(code: FaultCode): void {
    const { socket } = this.#options;
    this.#send({ type: 'refused', fault: faultOf(code) });
    socket.close(1008, code);
  }

  #end(): void {
    clearTimeout(this.#hello);
    clearInterval(this.#beat);
    this.#options.hub.remove(this);
  }
}

function parse(text: string): PageMessage | null {
  const message: unknown = parseObject(text);
  return matchesSchema(pageMessage, message) ? message : null;
}
