import { type ClientState, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { TreeDoubt } from '@vivarium/contract';
import { ErrorCode, hex64, type Stat } from '@vivarium/jute';
import { nullIf, nullIfSystemError } from '@vivarium/platform';
import { apiError, StoredFileError } from '../../base/faults.ts';
import { readTreeFacts, type TreeObservation, treeMismatchOf } from './tree-facts.ts';
import type { TreeFingerprint } from './tree-facts-schema.ts';

/** Interval between checks for added or removed top-level znodes, ms. */
const REFRESH_MS = 30_000;
/** Delay before the tree's fingerprint is checked again after an error, ms. */
const RETRY_MS = 1_000;

export interface TreeCheckOptions {
  /** The chroot of the dashboard's ZooKeeper sessions; `/` if there is no chroot. */
  readonly root: string;
  /** Fingerprint by which the tree is recognized, stored by an earlier check; null if there was no earlier check. */
  readonly known: TreeFingerprint | null;
  /** Stores the fingerprint that identifies the tree, so that the tree is recognized after a restart. */
  readonly store: (reading: TreeObservation) => Promise<void>;
}

/** The part of the dashboard that polls the servers. */
export interface TreeWitness {
  /** Resolves with true if the servers are separate standalone servers, each of which has a tree of its own. */
  hasSeveralTrees(): Promise<boolean>;
  /** Called when a mismatch appears or is resolved. */
  onDoubt(doubt: TreeDoubt | null): void;
}

interface Doubt {
  readonly view: TreeDoubt;
  readonly reading: TreeObservation;
  /** Id of the session that found the znode tree to be different from the one recorded earlier. */
  readonly session: string;
}

/**
 * Blocks writes if the servers hold a different znode tree than before, for example because another ensemble took over
 * their addresses. One check per session is enough, because only the same ensemble can resume a session.
 */
export class TreeCheck {
  readonly #options: TreeCheckOptions;
  #known: TreeFingerprint | null;
  #top: Stat | null = null;
  /** Id of the session that last confirmed that the servers hold the expected znode tree; null if none has. */
  #session: string | null = null;
  /** Id of the session that connected last. */
  #latest: string | null = null;
  /** Newest zxid that a session saw of the expected tree. The fingerprint's zxid may be much older. */
  #reached = 0;
  #witness: TreeWitness | null = null;
  #isConnected = false;
  #checking: Promise<void> | null = null;
  #doubt: Doubt | null = null;
  #refreshing: NodeJS.Timeout | undefined;
  #retrying: NodeJS.Timeout | undefined;
  #onChange: () => void = () => undefined;
  /** Called after a fingerprint of the tree was stored. */
  onLearn: () => void = () => undefined;

  constructor(options: TreeCheckOptions) {
    this.#options = options;
    this.#known = options.known;
  }

  /** The latest fingerprint of the expected tree; null if the tree was never read. */
  get known(): TreeFingerprint | null {
    return this.#known;
  }

  /** Describes how the servers' current znode tree differs from the one recorded earlier; null if they match. */
  get doubt(): TreeDoubt | null {
    return this.#doubt?.view ?? null;
  }

  /** Called when a mismatch appears or is resolved. */
  set onChange(listener: () => void) {
    this.#onChange = listener;
  }

  set witness(witness: TreeWitness) {
    this.#witness = witness;
  }

  /** Handles a connection state change of the dashboard's own session. */
  update(state: ClientState, client: ZooKeeper): void {
    clearInterval(this.#refreshing);
    clearTimeout(this.#retrying);
    if (this.#isConnected && this.#session !== null) this.#reached = client.lastZxid;
    this.#isConnected = state.name === 'connected' || state.name === 'read-only';
    if (state.name !== 'connected' && state.name !== 'read-only') return;
    const { sessionId } = state;
    this.#latest = sessionId;
    if (sessionId !== this.#session && sessionId !== this.#doubt?.session) {
      this.#session = null;
      this.#startCheck(client, sessionId);
    }
    this.#refreshing = setInterval(() => void this.#refresh(client, sessionId), REFRESH_MS);
    this.#refreshing.unref();
  }

  /** Resolves once the check of the current session's tree has finished. */
  async ready(): Promise<void> {
    while (this.#checking !== null) await this.#checking;
  }

  /**
   * Checks whether writes may be sent now.
   *
   * @throws OTHER_TREE on a mismatch; CONNECTIONLOSS while disconnected, or until the session's tree has been checked
   */
  permit(): void {
    if (this.#doubt !== null) throw apiError('OTHER_TREE');
    if (!this.#isConnected || this.#session === null) throw new ZooKeeperError(ErrorCode.connectionLoss);
  }

  /**
   * Accepts the unexpected tree as belonging to the same ensemble, for example after a backup was restored.
   *
   * @throws NOT_FOUND if there is no mismatch
   */
  async accept(): Promise<void> {
    const { reading, session } = this.#doubted();
    // A newer session still needs its own check.
    this.#session = session === this.#latest ? session : null;
    this.#reached = 0;
    await this.#learn(reading);
    this.#settle(null);
  }

  /**
   * Returns the fingerprint of the znode tree that the servers hold now, which does not match the stored one. Used when
   * the user confirms that the servers belong to another ensemble.
   *
   * @throws NOT_FOUND if there is no mismatch
   */
  found(): TreeObservation {
    return this.#doubted().reading;
  }

  #doubted(): Doubt {
    if (this.#doubt === null) throw apiError('NOT_FOUND');
    return this.#doubt;
  }

  #startCheck(client: ZooKeeper, session: string): void {
    const checking = this.#check(client, session).finally(() => {
      if (this.#checking === checking) this.#checking = null;
    });
    this.#checking = checking;
  }

  async #check(client: ZooKeeper, session: string): Promise<void> {
    try {
      const reading = await readTreeFacts(client, this.#options.root);
      const view = this.#mismatchOf(reading);
      const isExpected = view === null || (await this.#witness?.hasSeveralTrees()) === true;
      if (!isCurrent(client, session)) return;
      if (!isExpected) {
        this.#settle({ view, reading, session });
        return;
      }
      this.#session = session;
      this.#settle(null);
      await this.#learn(reading);
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      // Do not retry if the connection broke again: reconnecting starts another check.
      if (!isCurrent(client, session)) return;
      this.#retrying = setTimeout(() => this.#startCheck(client, session), RETRY_MS);
      this.#retrying.unref();
    }
  }

  #mismatchOf(reading: TreeObservation): TreeDoubt | null {
    const misfit = this.#known === null ? null : treeMismatchOf(this.#known, reading);
    const zxid = hex64(Math.max(this.#reached, Number(this.#known?.zxid ?? 0)));
    if (misfit !== null) return { ...misfit, expected: { ...misfit.expected, zxid } };
    const hasFallen = reading.isSynced && Number(reading.zxid) < this.#reached;
    return hasFallen ? { expected: { zxid, node: null }, found: { zxid: reading.zxid, node: null } } : null;
  }

  /**
   * Updates the stored fingerprint of the tree, so that the tree is still recognized after top-level znodes were
   * created or deleted.
   */
  async #refresh(client: ZooKeeper, session: string): Promise<void> {
    if (session !== this.#session) return;
    try {
      const top = await client.exists('/');
      if (top?.pzxid === this.#top?.pzxid && top?.cversion === this.#top?.cversion) return;
      const reading = await readTreeFacts(client, this.#options.root);
      if (session !== this.#session || !isCurrent(client, session)) return;
      this.#top = top;
      await this.#learn(reading);
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
    }
  }

  async #learn(reading: TreeObservation): Promise<void> {
    this.#known = reading;
    // If storing fails, the fingerprint stays in memory until this process ends.
    await this.#options.store(reading).catch(nullIf(StoredFileError)).catch(nullIfSystemError);
    this.onLearn();
  }

  #settle(doubt: Doubt | null): void {
    if (this.#doubt === doubt) return;
    const hasChanged = this.#doubt === null || doubt === null;
    this.#doubt = doubt;
    if (hasChanged) this.#witness?.onDoubt(this.doubt);
    this.#onChange();
  }
}

function isCurrent({ state }: ZooKeeper, session: string): boolean {
  return 'sessionId' in state && state.sessionId === session;
}
