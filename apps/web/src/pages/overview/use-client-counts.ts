import { useQuery } from '@tanstack/react-query';
import { MANY_SESSIONS, type MemberView } from '@vivarium/contract';
import { sessionCountsQuery } from '../../shared/api/sessions.ts';
import { useCan } from '../../shared/stores/capabilities.ts';

const EVERY_MS = { free: 15_000, costly: 60_000 };

/**
 * Returns the number of client sessions by member id, without the members whose number is unknown. Returns null if no
 * member lists its sessions, or if they are too many to list for this.
 */
export function useClientCounts(members: readonly MemberView[]): ReadonlyMap<number, number> | null {
  const everyMs = EVERY_MS[useCan('freeQueries') ? 'free' : 'costly'];
  const connections = members.reduce((sum, each) => sum + (each.connections ?? 0), 0);
  const enabled = connections > 0 && connections <= MANY_SESSIONS;
  const states = members.map(({ state, mode }) => `${state} ${mode}`).join();
  const { data, isError } = useQuery({ ...sessionCountsQuery(everyMs, states), enabled });
  if (!enabled || isError || !data?.hasSource || !data.clientsByMember?.length) return null;
  const seen = members.filter(({ id }) => !data.blind.some(({ member }) => member === id));
  return new Map([
    ...seen.map(({ id }) => [id, 0] as const),
    ...data.clientsByMember.map(({ member, count }) => [member, count] as const),
  ]);
}
