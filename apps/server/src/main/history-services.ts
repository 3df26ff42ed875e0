import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import type { BackupStore } from '@vivarium/backups';
import { backupMoment } from '@vivarium/contract';
import { PastTrees } from '@vivarium/observe';
import type { SessionRegistry } from '../features/sessions/session-registry.ts';
import type { Alerts } from '../health/alerts/alert-service.ts';
import { openActivity } from '../history/activity/open-activity.ts';
import type { EventLog } from '../history/activity/store/event-log.ts';
import { openPast } from '../history/past/open-past.ts';
import { openSeries } from '../history/series/open-series.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import type { WatchedEnsemble } from '../source/ensemble/settings/watched-ensemble.ts';
import type { EnsembleContext } from './context.ts';
import type { Readers } from './read-services.ts';

export interface HistoryOptions {
  readonly watched: Pick<WatchedEnsemble, 'auditLogs'>;
}

export type HistoryServices = Awaited<ReturnType<typeof openHistory>>;

/** Creates the services that record an ensemble over time: metrics, activity and past trees. */
export async function openHistory(
  context: EnsembleContext,
  { watched: { auditLogs = [] } }: HistoryOptions,
  { applications, largest, sessionEnds, index }: Readers,
  { sessions, eventLog, alerts }: { sessions: SessionRegistry; eventLog: EventLog; alerts: Alerts },
  backups: Pick<BackupStore, 'fetch' | 'onRemove'>,
) {
  const { stack, hub, source, state, audit, aliases, wallMs, log } = context;
  const masks = context.masks.past;
  const { status, transactions, writer } = source;
  const dir = join(state.dir, 'metrics');
  const series = stack.use(
    await openSeries({ dir, eventLog, status, transactions, sessions, sessionEnds, largest, wallMs, log }),
  );
  const events = {
    hub,
    status,
    transactions,
    sessions: source.sessions,
    sessionEnds,
    alerts,
    treeIndex: index,
  };
  const activity = await openActivity(
    { ...events, dir: state.dir, writer, auditLogs, applications, masks, aliases, audit, wallMs, log },
    eventLog,
    stack,
  );
  const digests = digestsOf(writer.clients);
  const trees = stack.use(
    new PastTrees({
      history: () => transactions.history,
      now: () => transactions.tree,
      identities: () => [...writer.identities(), ...digests],
      hashSeed: randomInt(2 ** 31),
    }),
  );
  transactions.listen(trees);
  backups.onRemove((id) => trees.forget(backupMoment(id)));
  const past = openPast({
    trees,
    declaredApplications: context.declaredApplications,
    backups,
    status,
    transactions,
    writer,
    masks,
    aliases,
    events: activity.events,
  });
  return { series, alerts, activity, trees, past };
}

/** Returns the ACL ids of the connection's digest logins, computed locally because servers do not report hashes. */
function digestsOf(clients: EnsembleClients): { scheme: string; id: string }[] {
  try {
    return clients.digestIds.map((id) => ({ scheme: 'digest', id }));
  } catch {
    // Ignore an unreadable secret here, because the connection reports that error itself.
    return [];
  }
}
