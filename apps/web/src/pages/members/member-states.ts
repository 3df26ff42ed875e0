import type { EnsembleView, MembersView, MemberView } from '@vivarium/contract';
import { isInStep, isSilent } from '../../shared/member/appearance.ts';
import { type Configuration, readConfiguration, votersOf } from './plan.ts';

/** The configured members with their observed state, by server id. */
export interface MemberStates {
  readonly configuration: Configuration;
  /** Live state by server id; members that Vivarium does not monitor are missing. */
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
    return seen === undefined ? [] : [[server, seen] as const];
  });
  const isServing = (each: MemberView): boolean =>
    isInStep(each, standing) || (each.mode === 'observer' && !isSilent(each));
  const configuration = readConfiguration(view);
  const views = new Map(found);
  return {
    configuration,
    views,
    seesAllVoters: votersOf(configuration.servers).every((id) => views.has(id)),
    inSync: new Set(found.flatMap(([server, seen]) => (isServing(seen) ? [server] : []))),
    leader:
      found.find(([, { id }]) => standing.verdict.kind === 'led' && standing.leader === id)?.[0] ?? null,
  };
}
