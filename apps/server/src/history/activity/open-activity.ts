import { join } from 'node:path';
import type {
  ActivityPage,
  ActivityQuery,
  ActivityWrites,
  FoldGroups as FoldGroupsView,
  FoldQuery,
  WritesQuery,
} from '@vivarium/contract';
import { TxnIndex } from '@vivarium/observe';
import type { ActivityDeps } from '../../main/record-ports.ts';
import { ActivityReader } from './activity-reader.ts';
import { followAuditLogs } from './audit-addresses.ts';
import { ClientRegistry } from './client-registry.ts';
import { EventLog, type LoggedEvent } from './event-log.ts';
import { feedIndex } from './feed-index.ts';
import { PersonActions } from './person-actions.ts';
import { watchEvents } from './watch-events.ts';

/** The record of what happened in an ensemble, and who did it. */
export interface Activity {
  /** Events of the members and clients, oldest first. */
  readonly events: () => readonly LoggedEvent[];
  page(query: ActivityQuery): Promise<ActivityPage>;
  groups(query: FoldQuery): Promise<FoldGroupsView>;
  writes(query: WritesQuery): Promise<ActivityWrites>;
  close(): Promise<void>;
}

export async function openActivity(deps: ActivityDeps): Promise<Activity> {
  const { watch, aliases, applications, audit, connection, state, wallMs, log: print } = deps;
  const onFault = (cause: string): void => print(`activity: ${cause}`);
  const log = await EventLog.open(state.dir, wallMs, onFault);
  const isOwn = (session: bigint): boolean => watch.clients.hasOpened(session);
  const clients = new ClientRegistry({ log, aliases, applications, isOwn });
  const index = await TxnIndex.open({ directory: join(state.dir, 'activity'), wallMs, onFault });
  const endFeed = feedIndex(watch.quorumObserver, index, onFault);
  const endEvents = watchEvents({ ...deps, log, clients });
  const endAudit = followAuditLogs(watch.auditLogs, clients, print);
  const reader = new ActivityReader({
    index,
    log,
    clients,
    aliases,
    actions: new PersonActions(audit.path, connection, wallMs),
    nameOf: watch.viewModel.nameOf,
    newest() {
      const bar = watch.viewModel.txnBuckets(1)[0];
      return bar === undefined || bar.zxid === null ? null : { atMs: bar.atMs, zxid: Number(bar.zxid) };
    },
    replica: () => watch.quorumObserver.reader,
  });
  return {
    events: () => log.events,
    page: (query) => reader.page(query),
    groups: (query) => reader.groups(query),
    writes: (query) => reader.writes(query),
    async close() {
      endEvents();
      await endAudit();
      await endFeed();
      await index.close();
      await log.close();
    },
  };
}
