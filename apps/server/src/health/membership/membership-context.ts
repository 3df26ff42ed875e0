import type { HealthEngine } from '../engine/engine.ts';
import { conf } from '../facts/commands.ts';
import type { MemberAnswer } from '../facts/member-history.ts';
import type { MemberState } from '../facts/member-state.ts';
import { isServing, status } from '../facts/status.ts';

/** The rules whose urgent findings say that a restart could lose data. */
const OF_DATA = ['data-differs', 'files-missing'];

/** What is known about an ensemble whose members are to change. */
export interface MembershipContext {
  readonly members: readonly MemberState[];
  readonly confs: readonly MemberAnswer<ReadonlyMap<string, string>>[];
  /** The addresses of the members whose tree differs, or is only in memory. */
  readonly unsafe: readonly string[];
}

export function membershipContextOf({
  latest,
  results,
}: Pick<HealthEngine, 'latest' | 'results'>): MembershipContext {
  const unsafe = results
    .flatMap(({ rule, checks }) => (OF_DATA.includes(rule.id) ? checks : []))
    .flatMap(({ found: { level = 'now', subject } }) => (level === 'now' ? subject.name.split(',') : []));
  return { members: latest(status).value?.members ?? [], confs: latest(conf).value ?? [], unsafe };
}

/** Sorts members for a rolling restart, which ends with the leader. */
export function inRestartOrder(members: readonly MemberState[]): MemberState[] {
  return members.toSorted((a, b) => Number(isHead(a)) - Number(isHead(b)));
}

/** Whether a member accepts writes, which a read-only one does not. */
export function isWorking(member: MemberState): boolean {
  return isServing(member) && member.mode !== 'read-only';
}

/** Whether a member decides what its tree is: a leader or a standalone server. */
export function isHead(member: MemberState): boolean {
  return isWorking(member) && (member.mode === 'leader' || isAlone(member));
}

export function isAlone({ mode }: MemberState): boolean {
  return mode === 'standalone';
}

export function votes({ role, mode }: MemberState): boolean {
  return role !== 'observer' && mode !== 'observer';
}
