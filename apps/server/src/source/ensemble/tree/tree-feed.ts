import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeperError } from '@vivarium/client';
import type { EventView, ZnodeChange } from '@vivarium/contract';
import { CANARY_PATH, type TreeChange } from '@vivarium/observe';
import type { StreamHub } from '../../../stream/hub.ts';
import type { ChangedNodes } from '../../../tree/changed-nodes.ts';

/**
 * Stats of changed znodes are read in rounds: one round every `ROUND_MS`, with at most `ROUND_MAX` stats. A znode that
 * changes constantly is therefore read only once per round.
 */
const ROUND_MS = 100;
const ROUND_MAX = 64;
/**
 * If more znodes than this are waiting for their stat to be read, ask the browsers to reload the znodes that they show
 * instead. This happens at most once per `REREAD_MS`.
 */
const DIRTY_MAX = 2_000;
const REREAD_MS = 2_000;

type ZnodeUpdate = Extract<TreeChange, { path: string }>;

const CHANGES = {
  created: { change: 'created', what: 'znodeCreated' },
  deleted: { change: 'deleted', what: 'znodeDeleted' },
  data: { change: 'changed', what: 'znodeChanged' },
} as const satisfies Record<string, { change: ZnodeChange; what: EventView['what'] }>;

/**
 * Forwards znode changes to the connected browsers. A watch event contains no stat, so the stat is read afterwards if a
 * browser shows the znode. Several changes of the same path need only one read. A znode that comes into view is read in
 * the same way, so a page has its present state whenever it was loaded.
 */
export class TreeFeed {
  readonly #hub: StreamHub;
  readonly #readChanged: ChangedNodes;
  /** Paths that must be read again. */
  readonly #dirty = new Set<string>();
  /** Paths whose read has failed. They are read again after the next check that is answered. */
  readonly #failed = new Set<string>();
  #zxid: number | null = null;
  #isReading = false;
  #rereadAtMs = 0;

  constructor(hub: StreamHub, readChanged: ChangedNodes) {
    this.#hub = hub;
    this.#readChanged = readChanged;
    hub.onShown((paths) => this.#markDirty(paths));
  }

  /** Zxid of the last change; null if it is unknown. */
  get zxid(): number | null {
    return this.#zxid;
  }

  /**
   * Publishes a znode change. Set `isRecursive` if the change comes from a recursive watch. Such a watch reports each
   * created or deleted child, so browsers need not read the list of children again.
   */
  add(update: ZnodeUpdate, isRecursive: boolean): void {
    const { path, zxid } = update;
    this.#zxid = zxid;
    if (update.type === 'children') {
      if (!isRecursive) this.#hub.publish({ kind: 'znode', change: 'children', path, stat: null });
      this.#markDirty([path]);
      return;
    }
    const { change, what } = CHANGES[update.type];
    // The dashboard periodically writes to `CANARY_PATH` as a health check. Leave these writes out of the event list.
    if (path !== CANARY_PATH) this.#hub.addEvent(what, { path });
    this.#hub.publish({ kind: 'znode', change, path, stat: null }, zxid);
    // The read of a deleted znode follows any that is under way, and sets the one-shot watch for its return.
    if (update.type !== 'deleted' || (this.#hub.isSeen(path) && this.#isNamed(path))) this.#markDirty([path]);
  }

  /** Asks the connected browsers to reload the znodes that they show, because changes may have been missed. */
  reread(isAfterLoss: boolean): void {
    this.#dirty.clear();
    this.#zxid = null;
    if (isAfterLoss) this.#hub.addEvent('changesMissed');
    this.#hub.publish({ kind: 'reread' });
    this.#markDirty(this.#hub.shown.flatMap(({ named }) => [...named]));
  }

  /** Reads a stat from the ensemble although no event has come, and publishes it. Returns whether it was answered. */
  async check(path: string): Promise<boolean> {
    const node = await this.#readChanged(path, null, {}).catch(nullIfFromZooKeeper);
    if (node === null) return false;
    this.#hub.publish({ kind: 'znode', change: 'stat', path, ...node, isCheck: true });
    this.#markDirty([...this.#failed]);
    this.#failed.clear();
    return true;
  }

  #isNamed(path: string): boolean {
    return this.#hub.shown.some(({ named }) => named.has(path));
  }

  /** Named znodes do not count, because a reload would only queue them again. */
  #isOverrun(): boolean {
    return this.#dirty.size > this.#hub.shown.reduce((most, { named }) => most + named.size, DIRTY_MAX);
  }

  #markDirty(paths: readonly string[]): void {
    for (const path of paths) if (this.#hub.isSeen(path)) this.#dirty.add(path);
    if (this.#dirty.size > 0) void this.#readStats();
  }

  /** Removes the paths of the next round from the queue. Open values go first, and rows that have left the view not at all. */
  #nextRound(): Set<string> {
    const round = new Set(
      this.#hub.shown.flatMap(({ focus }) => (focus && this.#dirty.delete(focus) ? focus : [])),
    );
    for (const path of this.#dirty) {
      this.#dirty.delete(path);
      if (this.#hub.isSeen(path) && round.add(path).size >= ROUND_MAX) break;
    }
    return round;
  }

  async #readStats(): Promise<void> {
    if (this.#isReading) return;
    this.#isReading = true;
    try {
      while (this.#dirty.size > 0) {
        const untilMs = performance.now() + ROUND_MS;
        if (untilMs - this.#rereadAtMs > REREAD_MS && this.#isOverrun()) {
          this.#rereadAtMs = untilMs;
          this.reread(false);
        }
        await Promise.all([...this.#nextRound()].map((path) => this.#readStat(path)));
        if (this.#dirty.size === 0) this.#hub.sendNow();
        const leftMs = Math.max(0, untilMs - performance.now());
        if (this.#dirty.size > 0) await delay(leftMs, undefined, { ref: false });
      }
    } finally {
      this.#isReading = false;
    }
  }

  async #readStat(path: string): Promise<void> {
    const { shown } = this.#hub;
    const text = shown.some(({ values }) => values.has(path));
    const data = shown.some(({ focus }) => focus === path);
    const node = await this.#readChanged(path, this.#zxid, { text, data }).catch(nullIfFromZooKeeper);
    if (node !== null) this.#hub.publish({ kind: 'znode', change: 'stat', path, ...node });
    else if (this.#isNamed(path)) this.#failed.add(path);
  }
}

function nullIfFromZooKeeper(error: unknown): null {
  if (error instanceof ZooKeeperError) return null;
  throw error;
}
