import type { ClientView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import type { ApplicationRegistry } from '../../../features/applications/application-registry.ts';
import type { Status } from '../../../source/source.ts';
import { type AuditLog, UNKNOWN_COUNTER } from '../../../storage/audit/audit-log.ts';
import type { StreamHub } from '../../../stream/hub.ts';
import type { EventLog, JobAuthor, LoggedZnode } from '../store/event-log.ts';
import { LATE_MS } from '../store/person-actions.ts';
import type { EphemeralOwnerLookup } from './ephemeral-owners.ts';
import { SeenChanges, WINDOW_MS } from './seen-changes.ts';

const OPS = { created: 'create', changed: 'setData', deleted: 'delete' } as const;

/** A time in which the tree was not watched. */
export interface UnwatchedPeriod {
  readonly fromMs: number;
  readonly atMs: number;
}

interface ChangeWatch {
  /** The changes by other clients. */
  readonly seen: SeenChanges;
  /** The lines of the current window, with those of jobs. */
  unlogged(): LoggedZnode[];
  /** Changes whenever `unlogged` does. */
  unloggedRevision(): number;
  openGap(): UnwatchedPeriod | null;
  close(): void;
}

interface OwnWrite {
  readonly left: number;
  readonly untilMs: number;
  readonly job: JobAuthor | undefined;
}

interface ChangeSources {
  readonly hub: StreamHub;
  readonly status: Pick<Status, 'viewModel'>;
  readonly audit: Pick<AuditLog, 'followWrites'>;
  readonly applications: Pick<ApplicationRegistry, 'lastOwned'>;
  readonly owners?: Pick<EphemeralOwnerLookup, 'created' | 'deleted'>;
}

/** Records the changes by other clients and by jobs that the watch reports, and the times in which there was no watch. */
export function watchChanges(
  { hub, status, audit, applications, owners }: ChangeSources,
  log: EventLog,
): ChangeWatch {
  const isOfApplication = (path: string): boolean =>
    applications.lastOwned.some((root) => isWithin(path, root));
  const seen = new SeenChanges(log, isOfApplication);
  const jobs = new Map<string, SeenChanges>();
  let jobChanges = 0;
  const changesOf = (job: JobAuthor | undefined): SeenChanges => {
    if (job === undefined) return seen;
    return jobs.getOrInsertComputed(job.id, () => new SeenChanges(log, isOfApplication, job));
  };
  const flush = (): void => {
    for (const changes of [seen, ...jobs.values()]) changes.flush();
    jobs.clear();
  };
  /** Vivarium's own writes whose events are still to come. The audit log has them, with their authors. */
  const own = new Map<string, OwnWrite>();
  const takeOwn = (key: string): OwnWrite | undefined => {
    const write = own.get(key);
    if (write === undefined) return undefined;
    if (write.left > 1) own.set(key, { ...write, left: write.left - 1 });
    else own.delete(key);
    return hub.nowMs <= write.untilMs ? write : undefined;
  };
  /** A multi that raises a sequence counter has one audit record for many creates and deletes of its path. */
  const ownMulti = (path: string): OwnWrite | undefined => {
    const write = own.get(`multi ${path}`);
    return write !== undefined && hub.nowMs <= write.untilMs ? write : undefined;
  };
  /** Since when there is no watch: null if nothing was ever recorded, and undefined while there is one. */
  let pausedMs: number | null | undefined = endOfLastWatch(log);
  let resumedMs = 0;
  const pause = (lastContactMs = hub.nowMs): void => {
    if (pausedMs !== undefined) return;
    pausedMs = Math.max(resumedMs, Math.min(lastContactMs, hub.nowMs));
    flush();
    log.add({ kind: 'stopped' }, pausedMs);
  };
  const noteSession = ({ state, isReadOnly, narrowedSinceMs, behindSinceMs }: ClientView): void => {
    // A member without a quorum does not learn of changes.
    if (state !== 'connected' || isReadOnly || narrowedSinceMs !== undefined) pause(behindSinceMs);
    else if (pausedMs !== undefined) {
      log.add({ kind: 'watching', pausedMs });
      pausedMs = undefined;
      resumedMs = hub.nowMs;
    }
  };
  noteSession(status.viewModel.view().client);
  const ends = [
    audit.followWrites(({ op, path, job: id, who }, hasFailed) => {
      const key = `${op} ${path}`;
      const job = id == null ? undefined : { id, who };
      if (hasFailed) takeOwn(key);
      else own.set(key, { left: (own.get(key)?.left ?? 0) + 1, untilMs: hub.nowMs + LATE_MS, job });
    }),
    hub.followEach((each) => {
      if (each.kind === 'client') noteSession(each.client);
      if (each.kind !== 'znode' || !(each.change in OPS) || each.path === CANARY_PATH) return;
      const op = OPS[each.change as keyof typeof OPS];
      const key = `${op} ${each.path}`;
      if (op === 'create') owners?.created(each.path);
      const owner = op === 'delete' ? owners?.deleted(each.path, resumedMs, hub.nowMs) : undefined;
      const write =
        own.size === 0
          ? undefined
          : (takeOwn(key) ?? takeOwn(key.replace(/\d{10}$/, UNKNOWN_COUNTER)) ?? ownMulti(each.path));
      if (write !== undefined && write.job === undefined) return;
      if (write !== undefined) jobChanges += 1;
      changesOf(write?.job).add(op, each.path, hub.nowMs, write === undefined ? owner : undefined);
    }),
  ];
  const timer = setInterval(() => {
    flush();
    for (const [key, { untilMs }] of own) if (untilMs < hub.nowMs) own.delete(key);
  }, WINDOW_MS);
  return {
    seen,
    unlogged: () => [seen, ...jobs.values()].flatMap(({ open }) => open),
    unloggedRevision: () => seen.revision + jobChanges,
    openGap: () => (pausedMs == null ? null : { fromMs: pausedMs, atMs: hub.nowMs }),
    close() {
      clearInterval(timer);
      for (const end of ends) end();
      flush();
      pause();
    },
  };
}

/** Returns until when earlier runs stored every change, and logs that time after a crash; null if none has run. */
function endOfLastWatch(log: EventLog): number | null {
  const mark = log.events.findLast(({ kind }) => kind === 'watching' || kind === 'stopped');
  if (mark?.kind === 'stopped') return mark.atMs;
  const stored = log.events.findLast(({ kind }) => kind === 'watching' || kind === 'znode');
  if (stored === undefined) return log.lastStoredMs;
  // A crash loses the changes of the open window.
  const endMs = Math.max(stored.atMs, (log.lastStoredMs ?? 0) - WINDOW_MS);
  log.add({ kind: 'stopped' }, endMs);
  return endMs;
}
