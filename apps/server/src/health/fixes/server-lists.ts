import type { FixStep, MemberView } from '@vivarium/contract';
import type { MemberName } from '../engine/subjects.ts';
import { isServing, type StatusFact } from '../facts/status.ts';
import type { Change } from './goal.ts';
import { look } from './look.ts';
import { say } from './say.ts';
import { type Confs, confOf } from './situation.ts';
import { configure } from './steps.ts';

/** The `server.N` lines of a member, by their keys. */
export type ServerList = ReadonlyMap<string, string>;

const WILDCARD = /^(?:0\.0\.0\.0|\[[0:]+\]):/;

/**
 * Returns a member's server lines. Null if it prints none, as before 3.5, or if editing them in zoo.cfg is not enough:
 * a list with a version is kept in a file that `reconfig` writes, and groups refer to the lines.
 */
export function listOf(confs: Confs, member: MemberName): ServerList | null {
  const conf = [...(confOf(confs, member) ?? [])];
  const isPlain = conf.every(([key, value]) =>
    key === 'version' ? value === '0' : !key.startsWith('group.'),
  );
  const lines = conf.filter(([key]) => /^server\.\d+$/.test(key));
  return isPlain && lines.length > 0 ? new Map(lines) : null;
}

/** Returns the list of `holder` as others need it; null if no member knows the address behind a line with 0.0.0.0. */
export function sharedListOf(confs: Confs, holder: MemberName): ServerList | null {
  const own = listOf(confs, holder);
  if (own === null) return null;
  const shared = new Map<string, string>();
  for (const [key, value] of own) {
    const line = [value, ...confs.flatMap((each) => each.value.get(key) ?? [])].find(
      (each) => !WILDCARD.test(each),
    );
    if (line === undefined) return null;
    shared.set(key, line);
  }
  return shared;
}

/** Returns the steps that give members a list. Members that need the same edit share a step. */
export function listSteps(members: readonly MemberName[], wanted: ServerList, confs: Confs): FixStep[] {
  const edits = new Map<string, { members: MemberName[]; set: Record<string, string>; remove: string[] }>();
  for (const member of members) {
    const own = listOf(confs, member) ?? new Map<string, string>();
    const ownKey = `server.${confOf(confs, member)?.get('serverId')}`;
    const isKept = (key: string): boolean => key === ownKey && WILDCARD.test(own.get(key) ?? '');
    const set = Object.fromEntries(
      [...wanted].filter(([key, line]) => own.get(key) !== line && !isKept(key)),
    );
    const remove = [...own.keys()].filter((key) => !wanted.has(key));
    if (Object.keys(set).length + remove.length === 0) continue;
    const id = JSON.stringify([set, remove]);
    edits.set(id, { set, remove, members: [...(edits.get(id)?.members ?? []), member] });
  }
  return [...edits.values()].map(({ members: some, ...edit }) => configure(some, edit));
}

function epochOf({ zxid }: MemberView): bigint | null {
  return zxid ? BigInt(zxid) >> 32n : null;
}

/** Gives a follower the list of its leader; null unless it evidently follows that leader. */
export function leadersList({ members, standing }: StatusFact, odd: MemberView, confs: Confs): Change | null {
  const leader = members.find((each) => isServing(each) && each.mode === 'leader');
  if (standing.verdict.kind !== 'led' || leader === undefined || leader === odd) return null;
  const wanted = sharedListOf(confs, leader);
  const isListed = wanted?.has(`server.${confOf(confs, odd)?.get('serverId')}`) === true;
  if (wanted === null || !isListed || listOf(confs, odd) === null) return null;
  if (!isServing(odd) || epochOf(odd) !== epochOf(leader)) return null;
  const edits = listSteps([odd], wanted, confs);
  if (edits.length === 0) return null;
  const intended = look(say((t) => t.lists.intended(leader.name, odd.name)));
  return { kind: 'change', members: [odd], edits: [intended, ...edits] };
}
