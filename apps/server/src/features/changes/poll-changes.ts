// A command follows znodes by long polling instead of a WebSocket. It reads the same numbered changes as a page, and
// the server keeps nothing about it: its cursor has the position in the hub, and the last state of the watched znode.
//
// For example, a request at position 120 waits until the hub has a change of /app. The server then reads /app, and
// responds with its value and position 131. If the hub no longer has change 121, the response reports a gap.
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeperError } from '@vivarium/client';
import type {
  Change,
  ChangesQuery,
  EnsembleView,
  NodeView,
  SeenChange,
  SeenChanges,
} from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { writesIn } from '../../stream/change-buffer.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { orRefusal } from '../../tree/tree-reader.ts';

/** After this long without a change, the watched znode is read. That finds a silent member and a changed ACL. */
const IDLE_MS = 5_000;
const LOST_PAUSE_MS = 250;
const READS_IN_FLIGHT = 32;
/** A response ends after this many changes, or after this many characters of values. */
const RESPONSE_MAX = { changes: 2_000, chars: 4_000_000 };

export interface ChangeSource {
  readonly hub: StreamHub;
  readonly view: () => Pick<EnsembleView, 'client' | 'watchKind'>;
  /** Also renews the znode's one-shot watch, where there is no recursive one. */
  readonly read: (path: string) => Promise<NodeView>;
}

type ZnodeEvent = Omit<SeenChange, 'node' | 'atMs'> & { readonly seq: number };

/** Waits for the changes after the cursor, and reads their znodes. */
export async function pollChanges(source: ChangeSource, query: ChangesQuery): Promise<SeenChanges> {
  try {
    const result = await readChanges(source, query);
    if (result.watch !== 'lost') return result;
  } catch (error) {
    if (!(error instanceof ZooKeeperError || error instanceof Disconnected)) throw error;
  }
  const atMs = source.hub.nowMs;
  await delay(LOST_PAUSE_MS);
  return { atMs, cursor: query.cursor ?? null, watch: 'lost', hasGap: false, changes: [] };
}

class Disconnected extends Error {}

async function readChanges(source: ChangeSource, query: ChangesQuery): Promise<SeenChanges> {
  const { hub } = source;
  const { path, cursor } = query;
  const [stream, position, lastState] = cursor?.split(' ') ?? [];
  const waited =
    stream === hub.stream
      ? await waitForEvents(source, query, Number(position))
      : { events: [], hasGap: cursor !== undefined, seq: hub.seq };
  const { events, hasGap } = waited;
  const atMs = hub.nowMs;
  const changes = await readAfter(source, events, atMs);
  const seq = (events[changes.length]?.seq ?? waited.seq + 1) - 1;
  const own = changes.findLast((each) => each.path === path);
  let state = own === undefined ? lastState : stateOf(own.node);
  // After a deletion, only a read sets the one-shot watch for the znode's return.
  const isDue = events.length === 0 || (own?.change === 'deleted' && watchOf(source) !== 'recursive');
  // The next response may no longer report the gap, so this read cannot wait for it.
  if (hasGap || (isDue && changes.length === events.length)) {
    const node = await readNode(source, path);
    if (hasGap || stateOf(node) !== state)
      changes.push({ change: 'read', path, atMs: hub.nowMs, writes: 0, node });
    state = stateOf(node);
  }
  return { atMs, cursor: `${hub.stream} ${seq} ${state}`, watch: watchOf(source), hasGap, changes };
}

const stateOf = (node: SeenChange['node']): string => (typeof node === 'string' ? node : node.stat.mzxid);

function watchOf({ view }: ChangeSource): SeenChanges['watch'] {
  const { client, watchKind } = view();
  // A member without a quorum does not learn of changes.
  if (client.state !== 'connected' || client.isReadOnly) return 'lost';
  if (client.narrowedSinceMs !== undefined) return 'narrowed';
  return watchKind === 'recursive watch' ? 'recursive' : 'oneShot';
}

async function waitForEvents(source: ChangeSource, { path, recursive }: ChangesQuery, after: number) {
  const { hub } = source;
  const isWanted = (each: string): boolean => (recursive ? isWithin(each, path) : each === path);
  const untilMs = performance.now() + IDLE_MS;
  for (let seq = after; ;) {
    const changes = Number.isSafeInteger(seq) ? hub.retainedSince(seq) : null;
    const events = eventsIn(changes ?? [], seq, isWanted);
    const hasGap =
      changes?.some((each) => each.kind === 'event' && each.event.what === 'changesMissed') ?? true;
    seq = hub.seq;
    const leftMs = untilMs - performance.now();
    if (events.length > 0 || hasGap || leftMs <= 0 || watchOf(source) === 'lost')
      return { events, hasGap, seq };
    const batch = Promise.withResolvers<unknown>();
    const unfollow = hub.follow(batch.resolve);
    const timer = setTimeout(batch.resolve, leftMs).unref();
    await batch.promise;
    clearTimeout(timer);
    unfollow();
  }
}

/** Returns the events of the wanted znodes. A write is folded into the znode's previous event, because both get the same read. */
function eventsIn(
  changes: readonly Change[],
  after: number,
  isWanted: (path: string) => boolean,
): ZnodeEvent[] {
  const events: ZnodeEvent[] = [];
  const latest = new Map<string, ZnodeEvent>();
  for (const [index, each] of changes.entries()) {
    if (each.kind !== 'znode' || !isWanted(each.path)) continue;
    const { change, path } = each;
    if (change === 'stat' || change === 'children') continue;
    const previous = latest.get(path);
    if (change === 'changed' && previous !== undefined && previous.change !== 'deleted') {
      previous.writes += writesIn(each);
      continue;
    }
    const event = { change, path, writes: writesIn(each), seq: after + index + 1 };
    latest.set(path, event);
    events.push(event);
  }
  return events;
}

/** Reads the znodes of as many events as fit into a response. */
async function readAfter(
  source: ChangeSource,
  events: readonly ZnodeEvent[],
  atMs: number,
): Promise<SeenChange[]> {
  const last = new Map(events.map((event) => [event.path, event]));
  const changes: SeenChange[] = [];
  let chars = 0;
  while (changes.length < Math.min(events.length, RESPONSE_MAX.changes) && chars < RESPONSE_MAX.chars) {
    const reads = events.slice(changes.length, changes.length + READS_IN_FLIGHT).map(async (event) => {
      const { change, path, writes } = event;
      const isGone = change === 'deleted' || last.get(path) !== event;
      const node = isGone ? 'NONODE' : await readNode(source, path);
      if (typeof node !== 'string') chars += node.data?.length ?? 0;
      return { change, path, atMs, writes, node } as const;
    });
    changes.push(...(await Promise.all(reads)));
  }
  return changes;
}

async function readNode({ read }: ChangeSource, path: string): Promise<SeenChange['node']> {
  const node = await orRefusal(() => read(path));
  if (typeof node === 'string') return node;
  // The replica's last known state stands in for a member that does not respond.
  if (node.readFrom === 'replica') throw new Disconnected();
  const { stat, data, isNull, isMasked } = node;
  return isMasked ? { stat, data: null, isMasked } : { stat, data: isNull ? null : data };
}
