import { mutationOptions, queryOptions } from '@tanstack/react-query';
import {
  COSTLY_WORDS,
  type ControlBody,
  type MembersBody,
  type MembershipQuery,
  type MemberView,
  type Word,
} from '@vivarium/contract';
import { get, post } from '../http/call.ts';

const REPLAN_MS = 4_000;

/** The ensemble's configuration. */
export const membersQuery = queryOptions({
  queryKey: ['members'],
  queryFn: ({ signal }) => get('/api/ensemble/members', {}, signal),
});

/** The steps of a change of the members by restarts. */
export const membershipPlanQuery = (change: MembershipQuery) =>
  queryOptions({
    queryKey: ['membership', change],
    queryFn: ({ signal }) => get('/api/health/membership', change, signal),
    refetchInterval: REPLAN_MS,
    gcTime: 0,
  });

export const fetchWord = (member: number, word: Word, signal?: AbortSignal) =>
  get('/api/words', { member: String(member), word }, signal);

/**
 * A member's answer to a four-letter command. It is read again when the member's state or mode changes, unless the
 * command is costly: such a command can itself stall the member, and would then be sent again and again.
 */
export const wordQuery = ({ id, condition, mode }: MemberView, word: Word) =>
  queryOptions({
    queryKey: ['word', id, word, COSTLY_WORDS.includes(word) ? null : [condition.state, mode]],
    queryFn: ({ signal }) => fetchWord(id, word, signal),
    // Do not cache: opening the panel again must ask again.
    gcTime: 0,
  });

export const changeMembersMutation = mutationOptions({
  mutationFn: (body: MembersBody) => post('/api/ensemble/members', body),
  onSuccess: (members, _body, _, { client }) => client.setQueryData(membersQuery.queryKey, members),
});

/**
 * Sends actions on members or links (kill, pause, cut) one by one, and stops at the first that is rejected. Returns how
 * long the last one interrupted writes, ms. Invalidates nothing: the WebSocket reports the members' states.
 */
export const controlMutation = mutationOptions({
  mutationFn: async (controls: readonly ControlBody[]) => {
    let gapMs = 0;
    for (const control of controls) gapMs = (await post('/api/ensemble/control', control)).gapMs ?? 0;
    return gapMs;
  },
});
