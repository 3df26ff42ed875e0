import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { MANY_SESSIONS, type MemberView } from '@vivarium/contract';
import { servesClients } from '@vivarium/timeline';
import { type ReactNode, useState } from 'react';
import { sessionCountsQuery } from '../api/sessions.ts';
import { formatCount } from '../i18n/format.ts';
import { useCapability } from '../stores/capabilities.ts';
import { useClockValue } from '../stores/clock.ts';
import { streamStore } from '../stores/stream-store.ts';
import { type Column, UnknownValue } from '../ui/table/table.tsx';
import { useMemberTexts } from './en.ts';

const EVERY_MS = { free: 15_000, costly: 60_000, moving: 2_000 };
/** How long clients keep moving between the members after one has changed its state, ms. */
const MOVING_MS = 8_000;

type ClientColumn = Column<MemberView> & { readonly cell: (member: MemberView) => ReactNode };

/** Returns the column with each member's sessions, or with its connections if the sessions cannot be counted. */
export function useClientColumn(members: readonly MemberView[]): ClientColumn {
  const t = useMemberTexts();
  const counts = useClientCounts(members);
  return counts === null
    ? {
        head: t('connections'),
        hint: t('connections.hint'),
        cell: (member) => clientCell(member),
        variant: 'number',
      }
    : {
        head: t('sessions'),
        cell: (member) => clientCell(member, counts.get(member.id) ?? null),
        variant: 'number',
      };
}

/** Shows a number of a member's clients while it serves, by default that of their connections. */
export function clientCell(
  member: MemberView,
  count = member.clientCounts?.at(-1)?.count ?? null,
): ReactNode {
  return count === null || !servesClients(member) ? <UnknownValue /> : formatCount(count);
}

/**
 * Returns the number of client sessions by member id, without the members whose number is unknown. Returns null if no
 * member lists its sessions, or if they are too many to list for this.
 */
function useClientCounts(members: readonly MemberView[]): ReadonlyMap<number, number> | null {
  const cost = useCapability('freeQueries') ? 'free' : 'costly';
  const connections = members.reduce((sum, each) => sum + (each.connections ?? 0), 0);
  const enabled = connections > 0 && connections <= MANY_SESSIONS;
  const states = members.map(({ state, mode }) => `${state} ${mode}`).join();
  const [changed, setChanged] = useState({ states, atMs: 0 });
  if (changed.states !== states) setChanged({ states, atMs: Date.now() + streamStore.get().skewMs });
  const everyMs = useClockValue((nowMs) => EVERY_MS[nowMs - changed.atMs < MOVING_MS ? 'moving' : cost]);
  const { data, isError } = useQuery({
    ...sessionCountsQuery(everyMs, states),
    enabled,
    placeholderData: keepPreviousData,
  });
  if (!enabled || isError || !data?.hasSource || !data.clientsByMember?.length) return null;
  const seen = members.filter(({ id }) => !data.blind.some(({ member }) => member === id));
  return new Map([
    ...seen.map(({ id }) => [id, 0] as const),
    ...data.clientsByMember.map(({ member, count }) => [member, count] as const),
  ]);
}
