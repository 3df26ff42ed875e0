import type { EnsembleView, MembersView, MemberView } from '@vivarium/contract';
import { isInSync, isUnreachable } from '@vivarium/timeline';
import { isInQuorum } from '../../../shared/member/appearance.ts';
import { readConfiguration, type ServerConfiguration, votersOf } from './plan.ts';

/** The configured members with their observed state, by server id. */
export interface MemberStates {
  readonly configuration: ServerConfiguration;
  /** Live state by server id; members that Vivarium does not monitor or cannot reach are missing. */
  readonly views: ReadonlyMap<number, MemberView>;
  /** Whether Vivarium monitors every configured voter. Only then can it compute how many voters may fail. */
  readonly seesAllVoters: boolean;
  /** Server ids of the members that serve clients and either lead or follow the leader. */
  readonly inSync: ReadonlySet<number>;
  /** Server id of the leader; null if there is no leader. */
  readonly leader: number | null;
}

export function memberStates({ members, standing }: EnsembleView, view: MembersView): MemberStates {
  const found = view.observed.flatMap(({ server, member }) => {
    const seen = members.find(({ id }) => id === member);
    return seen === undefined || seen.isShared || isUnreachable(seen) ? [] : [[server, seen] as const];
  });
  const followsLeader = (each: MemberView): boolean =>
    isInQuorum(each, { members, standing }) || (each.mode === 'observer' && isInSync(each));
  const configuration = readConfiguration(view);
  const views = new Map(found);
  const { verdict } = standing;
  const voters = votersOf(configuration.servers);
  const isLeaderUnseen = verdict.kind === 'leaderUnseen';
  const seesAllVoters = !isLeaderUnseen && voters.every((id) => views.has(id));
  const inSync = new Set(found.flatMap(([server, seen]) => (followsLeader(seen) ? [server] : [])));
  return {
    configuration,
    views,
    seesAllVoters,
    inSync,
    leader:
      found.find(([, { id }]) => standing.verdict.kind === 'led' && standing.leader === id)?.[0] ?? null,
  };
}
