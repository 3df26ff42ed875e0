import { putNewest } from '../../base/put-newest.ts';
import { isSession } from '../../tree/node-kind.ts';
import { orNull } from '../../tree/tree-reader.ts';
import type { Collector } from '../engine/collector.ts';
import { BACKGROUND_OFF, indexDemandFor } from './indexed.ts';

const RETENTION_MS = 600_000;
const PATHS_MAX = 2_000;
const STATS_PER_READ = 10;
/** A standby that waits for a lock or a role creates its znode sooner than this, ms. */
const VACANT_MIN_MS = 500;
/** By default, no session expires sooner, ms. */
const HELD_MIN_MS = 4_000;
const SEQUENTIAL = /\d{10}$/;

/** The creation of an ephemeral znode at a path where one was deleted. */
export interface EphemeralRecreation {
  readonly atMs: number;
  /** How long the path was missing before, ms. */
  readonly vacantMs: number;
}

interface Track {
  deletedMs: number | null;
  /** The last comeback, until its owner has been read. */
  unread: EphemeralRecreation | null;
  comebacks: readonly (EphemeralRecreation & { readonly owner: bigint })[];
}

/**
 * By path, the comebacks of the last 10 minutes, each with another session. Whatever looks like a lock starts the count
 * again: a short hold, a prompt successor, or an owner that returns.
 */
export const ownerChanges: Collector<ReadonlyMap<string, readonly EphemeralRecreation[]>> = {
  name: 'owners of paths',
  cost: 'reads',
  open({ hub, index, source }) {
    const tracks = new Map<string, Track>();
    const deleted = (path: string, atMs: number): void => {
      const { unread = null, comebacks = [] } = tracks.get(path) ?? {};
      const isBrief = atMs - ((unread ?? comebacks.at(-1))?.atMs ?? 0) < HELD_MIN_MS;
      if (isBrief) tracks.delete(path);
      else putNewest(tracks, path, { deletedMs: atMs, unread: null, comebacks }, PATHS_MAX);
    };
    const created = (path: string, atMs: number): void => {
      const track = tracks.get(path);
      if (track === undefined || track.deletedMs === null) return;
      track.unread = { atMs, vacantMs: atMs - track.deletedMs };
      track.deletedMs = null;
      if (track.unread.vacantMs < VACANT_MIN_MS) tracks.delete(path);
    };
    const readOwner = async ([path, track]: [string, Track]): Promise<void> => {
      const owner = orNull(await source.writer.tree.stat(path))?.ephemeralOwner ?? 0n;
      if (tracks.get(path) !== track || track.unread === null) return;
      if (!isSession(owner) || track.comebacks.some((each) => each.owner === owner)) tracks.delete(path);
      else track.comebacks = [...track.comebacks, { ...track.unread, owner }];
      track.unread = null;
    };
    return {
      everyMs: 2_000,
      close: hub.followEach((change) => {
        if (change.kind !== 'znode' || SEQUENTIAL.test(change.path)) return;
        if (change.change === 'deleted') deleted(change.path, hub.nowMs);
        else if (change.change === 'created') created(change.path, hub.nowMs);
      }),
      async read(round) {
        if (indexDemandFor(round, index) === null) return BACKGROUND_OFF;
        const due = [...tracks].filter(([, { unread }]) => unread !== null);
        await Promise.all(due.slice(0, STATS_PER_READ).map(readOwner));
        const value = new Map<string, readonly EphemeralRecreation[]>();
        for (const [path, track] of tracks) {
          track.comebacks = track.comebacks.filter(({ atMs }) => round.nowMs - atMs < RETENTION_MS);
          if (track.comebacks.length > 0) value.set(path, track.comebacks);
        }
        return { value };
      },
    };
  },
};
