import type { FixStep } from '@vivarium/contract';
import type { MemberName } from '../engine/subjects.ts';

/** Members should run with other settings. No step in it stops a member or touches its data. */
export interface Change {
  readonly kind: 'change';
  readonly members: readonly MemberName[];
  /** Checks, and edits that take effect at the next start. */
  readonly edits: readonly FixStep[];
  readonly moves?: readonly Move[];
  /** Steps for when the members serve again. */
  readonly afterwards?: readonly FixStep[];
}

/** A folder that should be in another place. */
export interface Move {
  readonly key: 'dataDir' | 'dataLogDir';
  readonly from: string;
  readonly to: string;
}

/** Members should be able to read the records that are too long for them. */
export interface Read {
  readonly kind: 'read';
  readonly members: readonly Unread[];
}

/** A member, and a record that it could not read. */
export interface Unread extends MemberName {
  readonly bytes: number;
  /** Whether it was in the member's own files, where its length may be damaged. */
  readonly isOnDisk: boolean;
}

/**
 * - `run`: the members should run.
 * - `load`: their files are damaged, and should load.
 * - `snapshot`: they have only logs, and should have a snapshot.
 * - `keep`: they may be right and the ensemble wrong, so they should stay as they are.
 * - `agree`: they serve another tree than the others, and should serve the same.
 * - `persist`: their tree is only in memory, and should be in their files too.
 * - `unite`: they should be one ensemble.
 */
interface State {
  readonly kind: 'run' | 'load' | 'snapshot' | 'keep' | 'agree' | 'persist' | 'unite';
  readonly members: readonly MemberName[];
}

/** What a rule wants to be different, and on which members. The planner decides how and when. */
export type Goal = Change | Read | State;

/** The operator's wish to add, remove or replace one server, in an ensemble without `reconfig`. */
export interface Membership {
  readonly server: number;
  /** Whether the member that has this id should leave. */
  readonly leaves: boolean;
  /** Host, quorum port and election port of the server that should get this id; null if none should. */
  readonly joinsAt: string | null;
}

/** Members should start on the opened files. They are listed with the newest data first. */
interface Start {
  readonly kind: 'start' | 'restart';
  readonly members: readonly MemberName[];
  /** Whether a voter's files were not opened, and may be newer. */
  readonly hasUnopened: boolean;
  readonly edits: readonly FixStep[];
}

/** Members should give up the opened files for the tree of the others. */
interface Follow {
  readonly kind: 'follow';
  readonly members: readonly MemberName[];
  /** Checks of their machines. */
  readonly edits: readonly FixStep[];
}

/** Members should all have the tree of a new data folder. */
export interface Replace {
  readonly kind: 'replace';
  readonly members: readonly MemberName[];
  readonly folder: string;
  /** The steps that choose the source, and write the folder. */
  readonly writing: readonly FixStep[];
  readonly hasUnopened: boolean;
  readonly afterwards: readonly FixStep[];
}

/** The goal of a verdict on opened files, or of a restored backup. Neither shows who runs or what is in memory. */
export type FilesGoal = Start | Follow | Replace | { readonly kind: 'restore'; readonly folder: string };
