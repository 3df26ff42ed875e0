import { createLocalizer } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import type { Backlog } from '../../model/model.ts';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import { namesBelow } from '../../model/reading.ts';
import { enTexts } from './en.ts';
import { messageIn, numberIn } from './values.ts';
import { zhTexts } from './zh.ts';

const localize = createLocalizer({ en: enTexts, zh: zhTexts });

/** `ReplicationState.State.DISABLED`. */
const DISABLED = 1n;
const LIMIT_MIN = 100;
/** Logs that may wait for each one that is being written. The limit so grows with the cluster. */
const LIMIT_PER_OPEN_LOG = 20;
/** A log's name has the time when it was opened, and it is written for up to an hour. */
const AGE_LIMIT_MS = 7_200_000;

/** The logs that one server has not shipped to one peer. */
interface Queue {
  readonly peer: string;
  readonly logs: number;
  /** Logs that the server still writes, if it runs: the newest one of each WAL group. */
  readonly open: number;
  /** Start of the oldest log, and of the oldest one that is not open; infinite if there is none. */
  readonly oldestMs: number;
  readonly oldestClosedMs: number;
}

/** Reads `replication/rs/SERVER/QUEUE/LOG` (ZKReplicationQueueStorage.java). `queues` is null if any is unreadable. */
const QUEUES: PartReader<{ readonly queues: readonly Queue[] | null }> = {
  agedBy: /^\/[^/]+\/[^/]+$/,
  async read(path, tree) {
    const ids = await namesBelow(tree, path);
    const lists = await Promise.all((ids ?? []).map((id) => namesBelow(tree, joinPath(path, id))));
    if (ids === null || lists.includes(null)) return { queues: null };
    return { queues: ids.map((id, index) => queueOf(id, lists[index] ?? [])).filter(({ logs }) => logs > 0) };
  },
};

/** A queue that was taken over is named `PEER-DEADSERVER`, and has no open log. A peer's id has no hyphen. */
function queueOf(id: string, logs: readonly string[]): Queue {
  const [peer = id] = id.split('-', 1);
  const groups = new Map<string, number>();
  let [oldestMs, oldestClosedMs] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (const log of logs) {
    const [, group, time] = /^(.*)\.(\d{13})(?:\.\w+)?$/.exec(log) ?? [];
    if (group === undefined) continue;
    const [startMs, otherMs] = [Number(time), groups.get(group)];
    oldestMs = Math.min(oldestMs, startMs);
    if (otherMs !== undefined) oldestClosedMs = Math.min(oldestClosedMs, otherMs, startMs);
    groups.set(group, Math.max(startMs, otherMs ?? 0));
  }
  if (peer !== id) return { peer, logs: logs.length, open: 0, oldestMs, oldestClosedMs: oldestMs };
  return { peer, logs: logs.length, open: groups.size, oldestMs, oldestClosedMs };
}

/** Returns one backlog for each peer, and the servers that have queues. `live` has the whole names below `rs`. */
export async function readReplication(root: string, tree: ModelTree, live: ReadonlySet<string> | null) {
  const [peersPath, path] = [joinPath(root, 'replication/peers'), joinPath(root, 'replication/rs')];
  const [peers, servers] = await Promise.all([namesBelow(tree, peersPath), namesBelow(tree, path)]);
  const paths = (servers ?? []).map((server) => joinPath(path, server));
  const read = await tree.parts(QUEUES, paths);
  const isComplete = servers !== null && read.every((each) => each?.queues);
  const queues = (servers ?? []).flatMap((server, index) =>
    (read[index]?.queues ?? []).map((queue) => ({ ...queue, server, isDead: live?.has(server) === false })),
  );
  const ids = new Set([...(peers ?? []), ...queues.map(({ peer }) => peer)]);
  const backlogs = [...ids].map(async (peer): Promise<Backlog> => {
    const own = queues.filter((queue) => queue.peer === peer);
    const sum = (of: (queue: (typeof own)[number]) => number) => own.reduce((all, each) => all + of(each), 0);
    const oldestMs = Math.min(...own.map((each) => (each.isDead ? each.oldestMs : each.oldestClosedMs)));
    // HBase can keep its peers in files. A running server drops its queue when a peer is removed.
    const isRemoved = peers?.includes(peer) === false && own.every(({ isDead }) => isDead);
    const stored = isRemoved ? 'absent' : await tree.node(joinPath(peersPath, `${peer}/peer-state`));
    const state = isRemoved ? 'removed' : numberIn(messageIn(stored), 1) === DISABLED ? 'disabled' : null;
    return {
      name: `replication/${peer}`,
      path,
      waiting: isComplete ? sum(({ logs }) => logs) : null,
      oldestMs: Number.isFinite(oldestMs) ? oldestMs : null,
      limit: Math.max(LIMIT_MIN, LIMIT_PER_OPEN_LOG * sum(({ open }) => open)),
      ageLimitMs: AGE_LIMIT_MS,
      ...(state === null ? {} : { stopped: localize((t) => t[state](peer)) }),
      cells: { peer, state, deadServer: own.find(({ isDead }) => isDead)?.server ?? null },
    };
  });
  const owners = queues.map(({ server }) => ({ server, path: joinPath(path, server) }));
  return { backlogs: await Promise.all(backlogs), owners };
}
