import { useQuery } from '@tanstack/react-query';
import type { BlindSpot, ConnectionView, Word } from '@vivarium/contract';
import { isAnswering } from '@vivarium/timeline';
import { connectionQuery } from '../api/connection.ts';
import { watchesQuery } from '../api/watches.ts';
import { type StreamState, useStream } from '../stores/stream-store.ts';
import { useSummaryView } from '../stores/summary-view.ts';

/** The stream does not report refused commands, so they are fetched at most at this interval, ms. */
const REFETCH_MS = 10_000;

const askedCount = ({ ensemble }: StreamState): number =>
  ensemble?.members.filter(({ isPolled }) => isPolled !== false).length ?? 0;

/** Whether a line of configuration would allow the command. */
export const isBlocked = ({ line }: BlindSpot): boolean => line !== null;

/** Returns a function that says whether no member has answered a command, and at least one has blocked it. */
export function useIsWithheld(): (blind: readonly BlindSpot[], word: string) => boolean {
  const requested = useStream(askedCount);
  return (blind, word) => {
    const spots = blind.filter((each) => each.word === word);
    return spots.some(isBlocked) && new Set(spots.map(({ member }) => member)).size >= requested;
  };
}

/** Returns the commands that members refused when they were last asked. */
export function blockedIn({ whitelist, refusedWords }: ConnectionView): { id: number; word: string }[] {
  const ofPoll = refusedWords.filter(({ reason }) => reason.code === 'notWhitelisted');
  return [...ofPoll, ...(whitelist?.blocked ?? [])];
}

/** Polls the connection for its blocked commands. This sends nothing to the members. Embedded members block none. */
export function useBlockedCommands() {
  const enabled = useStream(({ ensemble }) => ensemble?.embedded === false);
  const members = useStream((state) => state.ensemble?.members);
  const { data, isLoading } = useQuery({ ...connectionQuery, enabled });
  useSummaryView(connectionQuery, enabled ? { intervalMs: REFETCH_MS } : null);
  const blocked = data === undefined ? [] : blockedIn(data);
  const blocks = (member: number, word: Word) =>
    blocked.some((each) => each.id === member && each.word === word);
  const running = members?.filter((each) => each.isPolled !== false && isAnswering(each)) ?? [];
  const byAny = (word: Word): boolean => blocked.some((each) => each.word === word);
  return {
    connection: data,
    isLoading,
    byAny,
    byAll: (word: Word): boolean => byAny(word) && running.every(({ id }) => blocks(id, word)),
  };
}

/**
 * Whether the members block `wchs`; true while that is being asked. No check sends this command, so it is tried here,
 * but only if the members block `cons` too.
 */
export function useIsWatchCountBlocked(): boolean {
  const { byAll, byAny } = useBlockedCommands();
  const enabled = byAll('cons') || byAny('wchs');
  const { data, isLoading } = useQuery({ ...watchesQuery(null, null), enabled });
  return enabled && (isLoading || (data?.totals === null && data.blind.some(isBlocked)));
}
