import type { StandingView, StorageView } from '@vivarium/contract';
import type { Approvals } from './access/approvals.ts';
import type { EnsembleRules } from './access/rules.ts';
import type { ApplicationBook } from './applications/application-book.ts';
import type { MayHere } from './auth/may.ts';
import type { EnsembleClients } from './connection/ensemble-clients.ts';
import type { DemoDesk } from './demo/demo-desk.ts';
import type { MemberActions } from './ensemble/member-actions.ts';
import type { Observation } from './ensemble/observation.ts';
import type { AddedEnsembles } from './ensembles/added-ensembles.ts';
import type { EnsembleSummary } from './ensembles/ensemble-summary.ts';
import type { Author } from './guard/author.ts';
import type { GuardedWrites } from './guard/guarded-writes.ts';
import type { UndoStore } from './guard/undo-store.ts';
import type { JobDesk } from './jobs/job-desk.ts';
import type { Uploads } from './jobs/uploads.ts';
import type { RequestMeter } from './metrics/request-meter.ts';
import type { Overview } from './overview.ts';
import type { Plant } from './plant/plant.ts';
import type { RecipeBook } from './recipes/recipe-book.ts';
import type { Records } from './records.ts';
import type { MemberWords } from './sessions/ask-members.ts';
import type { SessionBook } from './sessions/session-book.ts';
import type { Shared } from './shared.ts';
import type { ShellSessions } from './shell/shell-sessions.ts';
import type { TreeSight } from './state/tree-facts.ts';
import type { Hub } from './stream/hub.ts';
import type { Identity } from './znodes/identity.ts';
import type { LargestNodesList } from './znodes/largest-nodes.ts';
import type { NameFinder } from './znodes/name-finder.ts';
import type { Quotas } from './znodes/quotas.ts';
import type { ZnodeReader } from './znodes/znode-reader.ts';
import type { ZnodeWriter } from './znodes/znode-writer.ts';

/**
 * Handles the case that a different ensemble now answers at the configured addresses: creates separate stored state for
 * the new ensemble. Returns a function that switches the dashboard to that state. Call that function only after the
 * HTTP response has been sent.
 */
export type Separate = (tree: TreeSight) => Promise<() => void>;

/** Dependencies that all routes share, whether or not they concern an ensemble. */
export interface ServerDeps extends Omit<Shared, 'may'> {
  /**
   * Checks whether a user has a right on the request's ensemble. If the request names no ensemble, checks the right on
   * the server itself.
   */
  readonly may: MayHere;
}

/** Dependencies of the routes that concern no single ensemble. */
export interface HomeDeps extends ServerDeps {
  /** Returns the served ensembles, in the order in which they were started. */
  readonly ensembles: () => readonly { readonly name: string; readonly deps: Deps }[];
  /** The ensembles that were added on the page; null if all come from a configuration file. */
  readonly added: () => AddedEnsembles | null;
}

/** Everything that the routes of an ensemble need. Tests pass their own. */
export interface Deps extends ServerDeps {
  /** Name of the ensemble in URLs and folder names. It never changes. */
  readonly name: string;
  /** Provides this ensemble's entry in the list of all ensembles. */
  readonly summary: EnsembleSummary;
  readonly hub: Hub;
  /** Counts the requests to this ensemble. */
  readonly requests: RequestMeter;
  readonly reader: ZnodeReader;
  readonly names: NameFinder;
  readonly largest: LargestNodesList;
  readonly plant: Plant;
  readonly overview: Overview;
  readonly records: Records;
  readonly writer: ZnodeWriter;
  /** Every ZooKeeper write that a route makes must go through this object. */
  readonly writes: GuardedWrites;
  /** Returns the current restrictions from the configuration file. */
  readonly rules: () => EnsembleRules;
  readonly undo: UndoStore;
  readonly jobs: JobDesk;
  /** Approval by a second person for writes to whole subtrees. */
  readonly approvals: Approvals;
  readonly uploads: Uploads;
  readonly sessions: SessionBook;
  readonly quotas: Quotas;
  readonly identity: Identity;
  readonly words: MemberWords;
  readonly shells: ShellSessions;
  readonly demo: DemoDesk;
  readonly recipes: RecipeBook;
  readonly applications: ApplicationBook;
  readonly ensemble: {
    readonly switchCanary: (enabled: boolean, author: Author) => Promise<StandingView>;
  } & MemberActions;
  /** Data sources of the ensemble, and its observed transactions. */
  readonly observation: Observation;
  /** Creates ZooKeeper clients for this ensemble. */
  readonly clients: EnsembleClients;
  /** The name of the connection in audit records. */
  readonly connection: string;
  /**
   * Creates separate stored state for a different ensemble that now answers at this ensemble's addresses. Null if no
   * other ensemble can appear at these addresses.
   */
  readonly separate: Separate | null;
  /** Returns the disk space that the data folder occupies. */
  readonly storage: () => Promise<StorageView>;
}
