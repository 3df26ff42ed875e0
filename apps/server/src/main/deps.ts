import type { StandingView, StorageView } from '@vivarium/contract';
import type { EnsembleRules } from '../auth/access/rules.ts';
import type { Author } from '../base/author.ts';
import type { MayHere } from '../base/principal.ts';
import type { ApplicationRegistry } from '../features/applications/application-registry.ts';
import type { DemoRunner } from '../features/demo/demo-runner.ts';
import type { Plant } from '../features/outline/plant/plant.ts';
import type { RecipeRegistry } from '../features/recipes/recipe-registry.ts';
import type { SessionRegistry } from '../features/sessions/session-registry.ts';
import type { EnsembleSummary } from '../health/ensemble-summary.ts';
import type { RequestMeter } from '../http/metrics/request-meter.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import type { Observation } from '../source/ensemble/observation.ts';
import type { FourLetterClient } from '../source/four-letter/ask-members.ts';
import type { TreeSight } from '../storage/state/tree-facts.ts';
import type { Hub } from '../stream/hub.ts';
import type { LargestNodesList } from '../tree/largest-nodes.ts';
import type { NameFinder } from '../tree/name-finder.ts';
import type { ZnodeReader } from '../tree/znode-reader.ts';
import type { Approvals } from '../writes/guard/approvals.ts';
import type { GuardedWrites } from '../writes/guard/guarded-writes.ts';
import type { UndoStore } from '../writes/guard/undo-store.ts';
import type { JobRunner } from '../writes/jobs/job-runner.ts';
import type { Uploads } from '../writes/jobs/uploads.ts';
import type { MemberActions } from '../writes/members/member-actions.ts';
import type { ShellSessions } from '../writes/shell/shell-sessions.ts';
import type { Identity } from '../writes/znodes/identity.ts';
import type { Quotas } from '../writes/znodes/quotas.ts';
import type { ZnodeWriter } from '../writes/znodes/znode-writer.ts';
import type { AddedEnsembles } from './ensembles/added-ensembles.ts';
import type { Overview } from './overview.ts';
import type { Records } from './records.ts';
import type { Shared } from './shared.ts';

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
  readonly jobs: JobRunner;
  /** Approval by a second person for writes to whole subtrees. */
  readonly approvals: Approvals;
  readonly uploads: Uploads;
  readonly sessions: SessionRegistry;
  readonly quotas: Quotas;
  readonly identity: Identity;
  readonly words: FourLetterClient;
  readonly shells: ShellSessions;
  readonly demo: DemoRunner;
  readonly recipes: RecipeRegistry;
  readonly applications: ApplicationRegistry;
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
