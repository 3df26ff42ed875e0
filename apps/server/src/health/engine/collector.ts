import type { CheckCost, LocalText, MissedElection } from '@vivarium/contract';
import type { SessionCoverage } from '@vivarium/timeline';
import type { BackupService } from '../../backups/backup-service.ts';
import type { ApplicationRegistry } from '../../features/applications/application-registry.ts';
import type { DemoRunner } from '../../features/demo/demo-runner.ts';
import type { RecipeRegistry } from '../../features/recipes/recipe-registry.ts';
import type { SessionEnds } from '../../source/sessions/session-ends.ts';
import type { LiveSource } from '../../source/source.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import type { StreamHub } from '../../stream/hub.ts';
import type { IndexResult } from '../../tree/index/index-result.ts';
import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { MaintenanceState } from '../facts/maintenance.ts';
import type { StallRecords } from './findings-file.ts';

/** Why a fact, or a part of it, is missing. */
export interface MissingData {
  /** The kind of gap, such as `unanswered`. Unlike `reason`, it stays the same while the gap lasts. */
  readonly code: string;
  /** The command, file or application that it is about, if gaps with this code can differ in that. */
  readonly about?: string;
  readonly reason: LocalText;
  /** Names of the members that it concerns. Absent if it may concern any subject. */
  readonly members?: readonly string[];
  /** Whether those members did not serve when the fact was read. They may have returned since. */
  readonly wasOut?: boolean;
  /** A line of configuration, or a flag, that would provide the fact. */
  readonly setting?: string;
  /** Whether waiting some seconds is enough. It withholds the first verdict, and a later one if it lasts. */
  readonly isPending?: boolean;
  /** When it began, if that is known. */
  readonly sinceMs?: number;
  /** Whether it may hide an outage, so that the verdict is not "healthy" although waiting does not help. */
  readonly withholdsVerdict?: boolean;
}

/**
 * The result of one read. Without `value`, `gaps` says why; with it, `gaps` says what it lacks. Nothing in it may be
 * modified later, because rules run again only for a reading that differs from the last one.
 */
export interface Reading<T> {
  readonly value?: T;
  readonly gaps?: readonly MissingData[];
  /** How much was read, if the collector has a budget. */
  readonly coverage?: LocalText;
  /** The name of its part that is furthest behind, such as an application. Default: the name of the collector. */
  readonly oldestPart?: LocalText;
  /** Least time until the next read is due, ms, at any pace and despite gaps. Set it after a costly read. */
  readonly pauseMs?: number;
}

/** `rest`: nobody looks. `watched`: a page shows the findings. `hurried`: `vivarium doctor`, or "check now". */
export type CollectionPace = 'rest' | 'watched' | 'hurried';

export interface CollectionRound {
  readonly nowMs: number;
  readonly pace: CollectionPace;
  /** Set for "Check now", which no pause may delay. */
  readonly isForced?: boolean;
}

/** Reads one fact of one ensemble, and keeps what it needs between reads. */
export interface FactReader<T> {
  /** Time between two reads, ms. */
  readonly everyMs: number | Readonly<Record<CollectionPace, number>>;
  /** A failure is thrown. The last reading then stays valid for three intervals. A reader of the index returns its age too. */
  read(
    round: CollectionRound,
  ): Reading<T> | IndexResult<Reading<T>> | Promise<Reading<T> | IndexResult<Reading<T>>>;
  /** Whether something has happened since the read that began at `readMs`, so that the next is due at once. */
  isOutdated?(readMs: number, nowMs: number): boolean;
  /** Drops znode data that it has kept, because the masks have changed. */
  forgetValues?(): void;
  close?(): void;
}

/** The services of an ensemble that collectors read from. */
export interface CollectorDeps {
  /** Withholds masked values. */
  readonly source: LiveSource;
  readonly index: TreeIndex;
  readonly hub: Pick<StreamHub, 'followEach' | 'nowMs'>;
  readonly applications: ApplicationRegistry;
  readonly recipes: RecipeRegistry;
  readonly sessionEnds: SessionEnds;
  readonly missedElections?: () => readonly MissedElection[];
  /** Returns the same object while nothing in it changes. */
  readonly maintenanceState?: () => MaintenanceState;
  readonly loggedCoverage?: () => readonly SessionCoverage[];
  readonly demo: Pick<DemoRunner, 'view'>;
  readonly backups?: Pick<BackupService, 'health'>;
  /** Whether other ensembles of this server are waiting to start. */
  readonly isServerStarting?: () => boolean;
  /** Whether anything shows or sends the findings about ACLs, which cost a request for each znode. Default: yes. */
  readonly needsAcls?: () => boolean;
  readonly aliases: SessionAliases;
  readonly audit: AuditLog;
  /** Folder of the audit log. */
  readonly dataDir: string;
  /** The stalls that are stored with the findings. Absent in a check-up. */
  readonly stallRecords?: StallRecords | undefined;
  /** Hourly counts of znodes, which are stored with the alerts. */
  readonly znodeCounts: { hourly: readonly { readonly atMs: number; readonly count: number }[] };
}

/**
 * Starts another collector, and returns a function that gives its latest reading. Call it in `open`. The follower is
 * read again whenever that reading changes.
 */
export type Follow = <T>(collector: Collector<T>) => () => Reading<T>;

/** A named source of one fact. It runs only if a rule needs it, directly or through another collector. */
export interface Collector<T> {
  readonly name: string;
  /** Includes the cost of the collectors that it follows. */
  readonly cost: CheckCost;
  open(deps: CollectorDeps, follow: Follow): FactReader<T>;
}
