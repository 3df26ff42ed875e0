import type { DeclaredAlerts } from '@vivarium/host';
import type { Alerts } from './alerts/open-alerts.ts';
import type { ApplicationBook } from './applications/application-book.ts';
import type { AuditLog } from './audit/audit-log.ts';
import type { Desk } from './desk.ts';
import type { Observation } from './ensemble/observation.ts';
import type { EnsembleWatch } from './ensemble/watch-ensemble.ts';
import type { MemberNotices } from './notices/member-notices.ts';
import type { SessionAliases } from './sessions/session-aliases.ts';
import type { SessionBook } from './sessions/session-book.ts';
import type { SessionSources } from './sessions/session-sources.ts';
import type { EnsembleState } from './state/ensemble-state.ts';
import type { LargestNodesList } from './znodes/largest-nodes.ts';

/** Dependencies of the services that record an ensemble: activity log, past trees, metrics and alerts. */
export interface RecordPorts {
  readonly watch: EnsembleWatch;
  /** Reports elections, lost quorums, and members that go down or come back. */
  readonly members: MemberNotices;
  readonly observation: Observation;
  readonly largest: LargestNodesList;
  readonly audit: AuditLog;
  readonly aliases: SessionAliases;
  readonly sessions: SessionBook;
  readonly sources: SessionSources;
  readonly applications: ApplicationBook;
  readonly desk: Desk;
  /** Data directory of the dashboard, shared by all ensembles. */
  readonly dataDir: string;
  /** Folders of this ensemble. */
  readonly state: EnsembleState;
  readonly connection: string;
  /** The ensemble's tag in the configuration file; null if there is none. */
  readonly tag: string | null;
  /** Alerts declared in the configuration file; null if there is no such file. */
  readonly alerts: DeclaredAlerts | null;
  /** Returns the dashboard's base URL, for links in alert notifications. */
  readonly pageUrl: () => string;
  readonly wallMs: () => number;
  /** Logs internal errors of the dashboard. */
  readonly log: (text: string) => void;
}

/** Dependencies of the activity log. They include `onAlert`, because the log also lists alerts. */
export interface ActivityPorts extends RecordPorts {
  readonly onAlert: Alerts['onAlert'];
}
