import type { DeclaredAlerts } from '@vivarium/config';
import type { ApplicationRegistry } from '../features/applications/application-registry.ts';
import type { SessionRegistry } from '../features/sessions/session-registry.ts';
import type { Alerts } from '../health/alerts/open-alerts.ts';
import type { MemberNotices } from '../history/notices/member-notices.ts';
import type { Observation } from '../source/ensemble/observation.ts';
import type { EnsembleWatch } from '../source/ensemble/watch-ensemble.ts';
import type { SessionSources } from '../source/sessions/session-sources.ts';
import type { AuditLog } from '../storage/audit/audit-log.ts';
import type { SessionAliases } from '../storage/session-aliases.ts';
import type { EnsembleState } from '../storage/state/ensemble-state.ts';
import type { LargestNodesList } from '../tree/largest-nodes.ts';
import type { WriteServices } from './write-services.ts';

/** Dependencies of the services that record an ensemble: activity log, past trees, metrics and alerts. */
export interface RecordDeps {
  readonly watch: EnsembleWatch;
  /** Reports elections, lost quorums, and members that go down or come back. */
  readonly members: MemberNotices;
  readonly observation: Observation;
  readonly largest: LargestNodesList;
  readonly audit: AuditLog;
  readonly aliases: SessionAliases;
  readonly sessions: SessionRegistry;
  readonly sources: SessionSources;
  readonly applications: ApplicationRegistry;
  readonly writeServices: WriteServices;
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
export interface ActivityDeps extends RecordDeps {
  readonly onAlert: Alerts['onAlert'];
}
