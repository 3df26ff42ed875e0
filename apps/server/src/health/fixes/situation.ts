import { keeperReleaseOf, type MemberView } from '@vivarium/contract';
import type { MemberName } from '../engine/subjects.ts';
import type { MemberAnswer } from '../facts/member-history.ts';
import { isServing } from '../facts/status.ts';
import type { Goal } from './goal.ts';

/** The members' answers to `conf`. */
export type Confs = readonly MemberAnswer<ReadonlyMap<string, string>>[];

/** All that the planner knows. The goals of all findings say what is wrong with each member's memory and files. */
export interface Situation {
  readonly members: readonly MemberView[];
  readonly confs: Confs;
  readonly goals: readonly Goal[];
}

/** The folders of a member as zoo.cfg names them. */
export interface Layout {
  readonly dataDir: string;
  /** Null if the transaction logs are in `dataDir`. */
  readonly dataLogDir: string | null;
}

export function confOf(confs: Confs, { address }: MemberName): ReadonlyMap<string, string> | undefined {
  return confs.find(({ member }) => member.address === address)?.value;
}

/** Returns the folders of a member. `conf` appends `version-2` to them, and prints `dataLogDir` even if it is not set. */
export function layoutOf(confs: Confs, member: MemberName): Layout | null {
  const [dataDir, dataLogDir = dataDir] = ['dataDir', 'dataLogDir'].map((key) =>
    confOf(confs, member)
      ?.get(key)
      ?.replace(/[/\\]version-2$/, ''),
  );
  if (dataDir === undefined || dataLogDir === undefined) return null;
  return { dataDir, dataLogDir: dataLogDir === dataDir ? null : dataLogDir };
}

/**
 * Whether steps with zoo.cfg and zkServer.sh apply. Keeper has neither, Vivarium configures the members that it starts,
 * and a step cannot name one of several servers behind an address.
 */
export function hasZooCfg(members: readonly MemberView[]): boolean {
  return (
    members.length > 0 &&
    keeperReleaseOf(members) === null &&
    !members.some(({ embedded, isShared }) => embedded || isShared)
  );
}

/** Sorts members for a rolling restart, which ends with the leader. */
export function inRestartOrder(members: readonly MemberView[]): MemberView[] {
  return members.toSorted((a, b) => Number(isHead(a)) - Number(isHead(b)));
}

/** Whether a member accepts writes, which a read-only one does not. */
export function isWorking(member: MemberView): boolean {
  return isServing(member) && member.mode !== 'read-only';
}

/** Whether a member decides what its tree is: a leader or a standalone server. */
export function isHead(member: MemberView): boolean {
  return isWorking(member) && (member.mode === 'leader' || isAlone(member));
}

export function isAlone({ mode }: MemberView): boolean {
  return mode === 'standalone';
}

export function isStopped({ reason }: MemberView): boolean {
  return reason?.code === 'nothingListens';
}

export function votes({ role, mode }: MemberView): boolean {
  return role !== 'observer' && mode !== 'observer';
}

export function among<T extends MemberName>(all: readonly T[], some: readonly MemberName[]): T[] {
  return all.filter(({ address }) => some.some((each) => each.address === address));
}

export function except<T extends MemberName>(all: readonly T[], some: readonly MemberName[]): T[] {
  return all.filter(({ address }) => !some.some((each) => each.address === address));
}

/** Whether the members other than `out` are surely a quorum. With groups and weights, a majority may be none. */
export function canSpare({ members }: Situation, out: readonly MemberName[]): boolean {
  const voters = members.filter(votes);
  const left = except(voters, out).length;
  return voters.some(({ group }) => group !== undefined) ? left === voters.length : left > voters.length / 2;
}

/** Returns the members that have a goal of one of these kinds. */
export function membersThatShould({ members, goals }: Situation, ...kinds: Goal['kind'][]): MemberView[] {
  return among(
    members,
    goals.flatMap((goal) => (kinds.includes(goal.kind) ? goal.members : [])),
  );
}
