import type { ClientView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import type { ApplicationRegistry } from '../../../features/applications/application-registry.ts';
import type { Status } from '../../../source/source.ts';
import { type AuditLog, UNKNOWN_COUNTER } from '../../../storage/audit/audit-log.ts';
import type { StreamHub } from '../../../stream/hub.ts';
import type { EventLog } from '../store/event-log.ts';
import { LATE_MS } from '../store/person-actions.ts';
import type { EphemeralOwnerLookup } from './ephemeral-owners.ts';
import { SeenChanges, WINDOW_MS } from './seen-changes.ts';

const OPS = { created: 'create', changed: 'setData', deleted: 'delete' } as const;

/** A time in which the tree was not watched. */
export interface UnwatchedPeriod {
  readonly fromMs: number;
  readonly atMs: number;
}

interface ChangeSources {
  readonly hub: StreamHub;
  readonly status: Pick<Status, 'viewModel'>;
  readonly audit: Pick<AuditLog, 'followWrites'>;
  readonly applications: Pick<ApplicationRegistry, 'lastOwned'>;
  readonly owners?: Pick<EphemeralOwnerLookup, 'created' | 'deleted'>;
}

/** Records the changes by other clients that the watch reports, and the times in which there was no watch. */
export function watchChanges(
  { hub, status, audit, applications, owners }: ChangeSources,
  log: EventLog,
): { readonly seen: SeenChanges; openGap(): UnwatchedPeriod | null; close(): void } {
  const seen = new SeenChanges(log, (path) => applications.lastOwned.some((root) => isWithin(path, root)));
  /** Vivarium's own writes whose events are still to come. The audit log has them, with their authors. */
  const own = new Map<string, { readonly left: number; readonly untilMs: number }>();
  const isOwn = (key: string): boolean => {
    const { left = 0, untilMs = 0 } = own.get(key) ?? {};
    if (left > 1) own.set(key, { left: left - 1, untilMs });
    else own.delete(key);
    return hub.nowMs <= untilMs;
  };
  /** Since when there is no watch: null if nothing was ever recorded, and undefined while there is one. */
  let pausedMs: number | null | undefined = endOfLastWatch(log);
  let resumedMs = 0;
  const pause = (): void => {
    if (pausedMs !== undefined) return;
    pausedMs = hub.nowMs;
    seen.flush();
    log.add({ kind: 'stopped' });
  };
  const noteSession = ({ state, isReadOnly, narrowedSinceMs }: ClientView): void => {
    // A member without a quorum does not learn of changes.
    if (state !== 'connected' || isReadOnly || narrowedSinceMs !== undefined) pause();
    else if (pausedMs !== undefined) {
      log.add({ kind: 'watching', pausedMs });
      pausedMs = undefined;
      resumedMs = hub.nowMs;
    }
  };
  noteSession(status.viewModel.view().client);
  const ends = [
    audit.followWrites(({ op, path }, hasFailed) => {
      const key = `${op} ${path}`;
      if (hasFailed) isOwn(key);
      else own.set(key, { left: (own.get(key)?.left ?? 0) + 1, untilMs: hub.nowMs + LATE_MS });
    }),
    hub.followEach((each) => {
      if (each.kind === 'client') noteSession(each.client);
      if (each.kind !== 'znode' || !(each.change in OPS) || each.path === CANARY_PATH) return;
      const op = OPS[each.change as keyof typeof OPS];
      const key = `${op} ${each.path}`;
      if (op === 'create') owners?.created(each.path);
      const owner = op === 'delete' ? owners?.deleted(each.path, resumedMs, hub.nowMs) : undefined;
      if (own.size > 0 && (isOwn(key) || isOwn(key.replace(/\d{10}$/, UNKNOWN_COUNTER)))) return;
      seen.add(op, each.path, hub.nowMs, owner);
    }),
  ];
  const timer = setInterval(() => {
    seen.flush();
    for (const [key, { untilMs }] of own) if (untilMs < hub.nowMs) own.delete(key);
  }, WINDOW_MS);
  return {
    seen,
    openGap: () => (pausedMs == null ? null : { fromMs: pausedMs, atMs: hub.nowMs }),
    close() {
      clearInterval(timer);
      for (const end of ends) end();
      seen.flush();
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
