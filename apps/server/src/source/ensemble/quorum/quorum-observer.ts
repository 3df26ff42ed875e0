import { randomInt } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Identity, Route } from '@vivarium/client';
import { LARGE_ZNODE_SHARE } from '@vivarium/contract';
import {
  type Discovery,
  ElectionProbe,
  QuorumTap,
  ReplicaReader,
  SubtreeCounts,
  type TapLag,
  TreeHistory,
  type TreeHistoryOptions,
  TreeReplica,
  type TxnListener,
} from '@vivarium/observe';
import { nullIfSystemError } from '@vivarium/platform';
import { type EnsembleView, isFailingOver, type Reason, type TimelineEvent } from '@vivarium/timeline';
import { reportProblem } from '../../../storage/files/data-file.ts';
import type { AgedReplica, Replica } from '../../../tree/replica.ts';
import { zxidOf } from '../txns/txn-buckets.ts';

/**
 * Range of the server id that the dashboard uses on the members' election and quorum ports. These ids are above any
 * configured id, but small enough to be exact as JavaScript numbers.
 */
const SID_MIN = 2 ** 40;
const SID_MAX = SID_MIN + 2 ** 47;
/** How long the local copy of the tree is still used after the connection to the leader is lost, ms. */
const STALE_AFTER_MS = 3_000;
/** Default of `jute.maxbuffer`. */
export const DEFAULT_MAX_BUFFER_BYTES = 1_048_575;

/** Selects further data sources besides the status poll: `probe` polls votes, `tap` receives transactions. */
export interface QuorumObserverOptions {
  readonly probe: boolean;
  readonly tap: boolean;
  /** Folder that stores the ensemble's transaction history and the dashboard's own server id. */
  readonly directory: string;
  /** The members' `jute.maxbuffer`, if it is known. */
  readonly maxBufferBytes?: number;
}

export interface QuorumObserverDeps {
  readonly accept: (event: TimelineEvent) => void;
  readonly view: () => EnsembleView;
  /** Identities of the dashboard's own connection. ACL checks on the local replica of the tree use them. */
  readonly identities: () => readonly Identity[];
  readonly route?: Route;
  /** See `WatchedEnsemble.readsAfter`. */
  readonly readsAfter?: Promise<void> | undefined;
  readonly wallMs: () => number;
}

/**
 * Observes an ensemble through its internal ports. The election probe polls the members' votes on their election ports.
 * The observer tap connects to the leader as an observer and receives its transactions.
 */
export class QuorumObserver {
  readonly #options: QuorumObserverOptions;
  readonly #deps: QuorumObserverDeps;
  #probe: ElectionProbe | null = null;
  #tap: QuorumTap | null = null;
  #replica: {
    readonly tree: TreeReplica;
    readonly reader: ReplicaReader;
    readonly history: TreeHistory;
  } | null = null;
  #counts: SubtreeCounts | null = null;
  #isStreaming = false;
  #lostAtMs = Number.NEGATIVE_INFINITY;
  /** Wall-clock time at which the local copy of the tree was last in sync with the leader; null if it never was. */
  #inSyncAtMs: number | null = null;
  #fault: Reason | null = null;
  readonly #listeners: TxnListener[] = [];
  #isClosed = false;
  /** Whether the ids of the polled members are their server ids, which the tap's events use. */
  #isNamed = false;
  #leader: number | null = null;

  constructor(options: QuorumObserverOptions, deps: QuorumObserverDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Whether the tap is configured. If not, there will never be a replica or a history. */
  get wantsTap(): boolean {
    return this.#options.tap;
  }

  /**
   * Starts the election probe, which polls the members' votes, and the observer tap, which receives transactions.
   *
   * @param isNamed whether the server ids of the polled members are known; the probe starts only if they are.
   *   Call again without the tap if they become known later.
   */
  async start(
    { members }: Pick<Discovery, 'members'>,
    isNamed: boolean,
    allowed: { readonly probe: boolean; readonly tap: boolean } = { probe: true, tap: true },
  ): Promise<void> {
    this.#isNamed = isNamed;
    const sid = await this.#sid();
    const list = [...members.values()];
    if (this.#isClosed || list.length < 2) return;
    const { accept, route } = this.#deps;
    if (this.#options.probe && allowed.probe && isNamed) {
      const probed = list.map(({ sid: id, host, electionPort }) => ({ id, host, electionPort }));
      this.#probe = new ElectionProbe({ sid, members: probed, route, onEvent: accept });
      this.#probe.start();
    }
    if (!this.#options.tap || !allowed.tap) return;
    const { wallMs } = this.#deps;
    const hashSeed = randomInt(2 ** 31);
    const { directory } = this.#options;
    const onFault = (reason: Reason): void => {
      this.#fault = reason;
    };
    const history = await this.#open({ directory, hashSeed, wallMs, onFault });
    if (history === null) return;
    this.#fault = history.setAside === null ? null : { code: 'historySetAside', error: history.setAside };
    const tree = new TreeReplica(history.recovered);
    for (const listener of this.#listeners) tree.subscribe(listener);
    const reader = new ReplicaReader(tree, () => idsOf(this.#deps.identities()));
    this.#replica = { tree, reader, history };
    if (this.#isClosed) {
      await history.close();
      return;
    }
    await this.#deps.readsAfter;
    if (this.#isClosed) return;
    const voters = list.filter(({ role }) => role === 'participant');
    const targets = voters.map(({ sid: id, host, quorumPort: port }) => ({ id, host, port }));
    this.#tap = new QuorumTap({
      sid,
      targets: () => [...targets].sort((a, b) => this.#rank(a.id) - this.#rank(b.id)),
      route,
      replica: tree,
      history,
      hashSeed,
      onEvent: (event) => {
        if (this.#isNamed || event.type === 'dataSourceChanged') accept(event);
      },
      onStreaming: (isStreaming, lagMs) => this.#streaming(isStreaming, lagMs),
    });
    this.#tap.start();
  }

  /**
   * Opens the transaction history. Returns null if its folder is not writable. The dashboard must then not connect as
   * an observer, because it would request full snapshots from the leader again and again.
   */
  async #open(options: TreeHistoryOptions): Promise<TreeHistory | null> {
    try {
      return await TreeHistory.open({ ...options, onDamaged: (file) => reportProblem(file, 'damaged') });
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      const state = {
        name: 'failed',
        reason: { code: 'historyUnwritable', directory: options.directory, error: why },
      } as const;
      const stamp = { seq: 0, atMs: performance.now(), wallMs: this.#deps.wallMs(), member: 0 };
      this.#deps.accept({ ...stamp, type: 'dataSourceChanged', dataSource: 'observer-tap', state });
      return null;
    }
  }

  /**
   * Call after each timeline event. Polls the members' votes more often during a failover, and tells the observer tap
   * (our connection to the leader) how far the members are, and when the leader changes.
   */
  update(view: EnsembleView): void {
    if (isFailingOver(view)) this.#probe?.hurry();
    const committed = zxidOf(view);
    if (committed !== null) this.#tap?.noteCommitted(committed);
    const leader = view.verdict.kind === 'led' ? view.verdict.leader : null;
    if (leader === this.#leader) return;
    this.#leader = leader;
    if (leader !== null) this.#tap?.leaderChanged(leader);
  }

  /** Returns the local copy of the znode tree; null if there is none or it is out of date. */
  replica(): Replica | null {
    const isFresh = this.#isStreaming ? this.isCurrent : performance.now() - this.#lostAtMs < STALE_AFTER_MS;
    return this.#replica !== null && isFresh ? this.#replica.reader : null;
  }

  /** Returns the local copy of the tree, even if it is out of date, and the time at which it was last in sync. */
  lastKnown(): AgedReplica | null {
    const inSyncAtMs = this.#isStreaming ? this.#wallMsBefore(this.lag?.ms ?? 0) : this.#inSyncAtMs;
    return this.#replica === null || inSyncAtMs === null
      ? null
      : { replica: this.#replica.reader, inSyncAtMs };
  }

  /** Stops serving the local copy of the tree until the tap streams again. Call when the servers have lost that tree. */
  distrustReplica(): void {
    this.#lostAtMs = Number.NEGATIVE_INFINITY;
    this.#inSyncAtMs = null;
  }

  get reader(): ReplicaReader | null {
    return this.#replica?.reader ?? null;
  }

  /**
   * Sizes of all subtrees; null if there is no local copy of the tree. The first use of this getter starts counting.
   */
  get counts(): SubtreeCounts | null {
    if (this.#counts === null && this.#replica !== null)
      this.#counts = new SubtreeCounts(
        this.#replica.tree,
        () => idsOf(this.#deps.identities()),
        Math.ceil(LARGE_ZNODE_SHARE * (this.maxBufferBytes ?? DEFAULT_MAX_BUFFER_BYTES)),
      );
    return this.#counts;
  }

  /** The members' `jute.maxbuffer`; null if it is unknown. */
  get maxBufferBytes(): number | null {
    return this.#options.maxBufferBytes ?? null;
  }

  get history(): TreeHistory | null {
    return this.#replica?.history ?? null;
  }

  /** The local copy of the znode tree, read without ACL checks. Used to compare the copy with the ensemble's tree. */
  get tree(): TreeReplica['tree'] | null {
    return this.#replica?.tree.tree ?? null;
  }

  /** Temporarily polls the members' election ports for their votes more often. */
  pollFaster(): void {
    this.#probe?.hurry();
  }

  get isStreaming(): boolean {
    return this.#isStreaming;
  }

  /** Epoch of the leader that the tap follows; null unless the tap is streaming. */
  get epoch(): number | null {
    return this.#tap?.epoch ?? null;
  }

  /** How far the local copy of the tree is behind the leader; null unless the tap is streaming. */
  get lag(): TapLag | null {
    return this.#tap?.lag ?? null;
  }

  /** Whether the tap is streaming and keeps up with the leader. */
  get isCurrent(): boolean {
    return this.lag?.isBehind === false;
  }

  /** Returns the state of the observer tap (our connection to the leader as an observer); null if it never started. */
  async tapStatus() {
    const replica = this.#replica;
    if (replica === null || this.#tap === null) return null;
    const { history, tree } = replica;
    return {
      streaming: this.#isStreaming,
      lagMs: this.lag?.ms ?? null,
      leader: this.#tap.leader,
      zxid: tree.zxid,
      nodes: tree.tree.nodeCount,
      copies: this.#tap.copiesTaken,
      lastCopyAtMs: history.lastCopyMs === 0 ? null : history.lastCopyMs,
      historyBytes: await history.bytes(),
      historyFrom: await history.oldestZxid(),
      historyFault: this.#fault,
    };
  }

  /** Registers a listener for all further transactions. */
  listen(listener: TxnListener): void {
    this.#listeners.push(listener);
    this.#replica?.tree.subscribe(listener);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#probe?.stop();
    await this.#tap?.stop();
    await this.#replica?.history.close();
  }

  #streaming(isStreaming: boolean, lagMs: number): void {
    this.#isStreaming = isStreaming;
    if (!isStreaming) {
      this.#lostAtMs = performance.now() - lagMs;
      this.#inSyncAtMs = this.#wallMsBefore(lagMs);
      this.#probe?.hurry();
    }
  }

  #wallMsBefore(agoMs: number): number {
    return this.#deps.wallMs() - Math.round(agoMs);
  }

  /**
   * Returns a sort key for connection attempts, so that the likely leader is tried first. Trying another member first
   * wastes a second if its port hangs, though little time if it refuses the connection.
   */
  #rank(id: number): number {
    const { verdict } = this.#deps.view();
    if (verdict.kind === 'led' && verdict.leader === id) return 0;
    return this.#probe?.heard(id)?.state === 'leading' ? 1 : 2;
  }

  /**
   * Returns the server id that the dashboard uses on the members' election and quorum ports. The id is chosen once per
   * installation and ensemble and then stored, because members remember every server id that ever connected.
   */
  async #sid(): Promise<number> {
    const { directory } = this.#options;
    const file = join(directory, 'sid');
    const stored = Number(await readFile(file, 'utf8').catch(nullIfSystemError));
    if (Number.isSafeInteger(stored) && stored >= SID_MIN) return stored;
    const sid = SID_MIN + randomInt(SID_MAX - SID_MIN);
    // Ignore write errors; the server id then lasts only until this process exits.
    await mkdir(directory, { recursive: true, mode: 0o700 })
      .then(() => writeFile(file, String(sid), { mode: 0o600 }))
      .catch(nullIfSystemError);
    return sid;
  }
}

/**
 * Returns identities as they appear in ACLs. Digests are left out, because `whoAmI` does not return their secret part,
 * so they would match no ACL.
 */
export function idsOf(identities: readonly Identity[]): { scheme: string; id: string }[] {
  return identities
    .filter(({ scheme }) => scheme !== 'digest')
    .map(({ scheme, user }) => ({ scheme, id: user }));
}
