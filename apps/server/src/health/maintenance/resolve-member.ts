import { hostOf, type MemberView } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import { shortenPodNames } from '../../source/ensemble/members/pod-names.ts';
import { namesOf } from '../engine/subjects.ts';

export type NamedMember = Pick<MemberView, 'name' | 'address' | 'server'>;

/** Finds a member by its name, address, host, pod or server ID. @throws BAD_REQUEST unless exactly one member matches */
export function resolveMember(given: string, members: readonly NamedMember[]): NamedMember {
  const named = members.filter(({ name }) => name === given);
  const matches = named.length > 0 ? named : members.filter((each) => aliasesOf(each).includes(given));
  const [member] = matches;
  if (member !== undefined && matches.length === 1) return member;
  const problem = member === undefined ? 'is not a member' : 'matches several members';
  const choices = namesOf(member === undefined ? members : matches);
  throw apiError('BAD_REQUEST', { about: `${given} ${problem}: use one of ${choices}` });
}

function aliasesOf({ name, address, server }: NamedMember): string[] {
  const aliases = [name, address].flatMap((each) => [each, hostOf(each), shortenPodNames(each)]);
  return typeof server === 'number' ? [...aliases, String(server)] : aliases;
}
