import type { EnsembleMember, EnsembleOptions } from '../../harness/index.ts';

export type Stage = 'at rest' | 'with the leader killed' | 'with one member left';

/** The roles at the start. */
export interface Roles {
  readonly leader: EnsembleMember;
  readonly followers: readonly EnsembleMember[];
  readonly all: readonly EnsembleMember[];
}

/** The part of an ensemble that one dashboard is given. */
export interface View {
  readonly name: string;
  /** The members whose addresses are in the connect string, or behind `front`. */
  readonly given: (roles: Roles) => readonly EnsembleMember[];
  /** Opens one address in front of the given members. The dashboard then observes none of them by itself. */
  readonly front?: (
    members: readonly EnsembleMember[],
  ) => Promise<{ address: string; close(): Promise<void> }>;
  /** The stages in which the given members do not show whether a stop is safe, so that the page must say so. */
  readonly withoutAdvice?: readonly Stage[];
}

/** One ensemble of Apache's members, which serves all its views at once. */
export interface SetUp {
  readonly name: string;
  readonly options?: Partial<EnsembleOptions>;
  /** The rule that the configuration states, written out. Default: two of the three voters. */
  readonly isQuorum?: (sids: readonly number[]) => boolean;
  /** Server id of a member that is a quorum by itself; it is left alone in a third stage. */
  readonly servesAlone?: number;
  readonly views: readonly View[];
}

const ALL: View = { name: 'all members', given: ({ all }) => all };

export const SET_UPS: readonly SetUp[] = [
  {
    name: 'plain',
    // Apache's default, so the members must be found without `conf`.
    options: { config: { '4lw.commands.whitelist': 'srvr' } },
    views: [
      ALL,
      {
        name: 'one follower',
        given: ({ followers }) => followers.slice(0, 1),
        withoutAdvice: ['at rest', 'with the leader killed'],
      },
      {
        name: 'two followers',
        given: ({ followers }) => followers,
        withoutAdvice: ['with the leader killed'],
      },
      {
        name: 'the leader and a follower',
        given: ({ leader, followers }) => [leader, ...followers.slice(0, 1)],
        withoutAdvice: ['at rest'],
      },
    ],
  },
  { name: 'leaderServes=no', options: { config: { leaderServes: 'no' } }, views: [ALL] },
  {
    name: 'weights',
    options: { config: { 'group.1': '1:2:3', 'weight.1': '1', 'weight.2': '1', 'weight.3': '3' } },
    isQuorum: (sids) => sids.includes(3),
    servesAlone: 3,
    views: [ALL],
  },
  {
    name: 'groups',
    options: { config: { 'group.1': '1:2', 'group.2': '3' } },
    isQuorum: (sids) => sids.length === 3,
    views: [ALL],
  },
  {
    name: 'several addresses',
    options: {
      observers: ['apache-3.9.6'],
      hasTwoAddresses: true,
      jvmFlags:
        '-Dzookeeper.multiAddress.enabled=true -Dzookeeper.multiAddress.reachabilityCheckEnabled=false',
    },
    views: [ALL],
  },
];
