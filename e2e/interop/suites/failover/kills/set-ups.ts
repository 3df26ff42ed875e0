import { APACHE_VERSIONS, NEWEST_KIND } from '../../../../harness/apache-versions.ts';
import type { EnsembleOptions, ServerKind } from '../../../../harness/index.ts';
import { runs } from '../../../../harness/runs.ts';
import { subject } from '../../../subject.ts';
import { behindBalancer } from './balancer.ts';
import { pageOf } from './page.ts';
import { probeAndTap } from './probe-and-tap.ts';
import { recordsWith } from './records.ts';
import type { Rules } from './truth.ts';
import type { OpenWatcher } from './watcher.ts';

/** One ensemble with three voters, which serves all its watchers at once. By default any two of them are a quorum. */
export interface SetUp extends Partial<Rules> {
  readonly name: string;
  /** Default: Apache's newest release. */
  readonly kind?: ServerKind;
  readonly options?: Partial<EnsembleOptions>;
  /** Number of further kills, whose outage the suite measures itself. Only `recordsWith` can watch them. */
  readonly measuredKills?: number;
  /** Server id of a member that is a quorum by itself; it is left alone in a third stage. */
  readonly servesAlone?: number;
  readonly watchers: readonly OpenWatcher[];
}

const allowing = (commands: string): Partial<EnsembleOptions> => ({
  config: { '4lw.commands.whitelist': commands },
});
/** Apache's default, so the members must be found without `conf`. ZooKeeper 3.4 ignores the key. */
const ONLY_SRVR = allowing('srvr');
/** The probe needs the server ids, which only `conf` shows if all members are on one host. */
const WITH_IDS = allowing('srvr,conf');
const PAGE_OF_ALL = pageOf({ name: 'all members', given: ({ all }) => all });

const STOCK: SetUp = {
  name: 'stock',
  options: ONLY_SRVR,
  watchers: [
    PAGE_OF_ALL,
    pageOf({
      name: 'one follower',
      given: ({ followers }) => followers.slice(0, 1),
      withoutAdvice: ['at rest', 'with the leader killed'],
    }),
    recordsWith(),
  ],
};

export const SHORT_FORM: readonly SetUp[] = [
  STOCK,
  { name: 'quorum ports', options: WITH_IDS, watchers: [recordsWith('--probe', '--tap')] },
];

export const SET_UPS: readonly SetUp[] = [
  ...SHORT_FORM,
  {
    name: 'two addresses',
    options: ONLY_SRVR,
    watchers: [
      pageOf({
        name: 'two followers',
        given: ({ followers }) => followers,
        // Followers answer for a while after their leader has hung, so an unseen leader proves no margin.
        withoutAdvice: ['at rest', 'with the leader killed'],
      }),
      pageOf({
        name: 'the leader and a follower',
        given: ({ leader, followers }) => [leader, ...followers.slice(0, 1)],
        withoutAdvice: ['at rest'],
      }),
    ],
  },
  { name: 'tap without server ids', options: ONLY_SRVR, watchers: [recordsWith('--tap')] },
  {
    name: 'load balancers',
    options: allowing('srvr,mntr,conf'),
    watchers: [behindBalancer('round robin'), behindBalancer('sticky')],
  },
  ...(['apache', subject] as const).map((kind) => ({
    name: `replica of ${kind}`,
    kind,
    options: allowing('srvr,conf,hash,mntr'),
    watchers: [probeAndTap],
  })),
  ...APACHE_VERSIONS.map((version) => ({
    name: `version ${version}`,
    kind: `apache-${version}` as const,
    options: ONLY_SRVR,
    watchers: [recordsWith()],
  })),
  ...[[], ['--probe'], ['--tap'], ['--probe', '--tap']].map((flags) => ({
    name: ['many kills', ...flags].join(' '),
    kind: 'apache' as const,
    options: flags.length === 0 ? ONLY_SRVR : WITH_IDS,
    measuredKills: runs(4),
    watchers: [recordsWith(...flags)],
  })),
  {
    name: 'leaderServes=no',
    options: { config: { leaderServes: 'no' } },
    isLeaderSeen: false,
    watchers: [pageOf({ name: 'all members', given: ({ all }) => all, withoutAdvice: ['at rest'] })],
  },
  {
    name: 'weights',
    options: { config: { 'group.1': '1:2:3', 'weight.1': '1', 'weight.2': '1', 'weight.3': '3' } },
    isQuorum: (sids) => sids.includes(3),
    servesAlone: 3,
    watchers: [PAGE_OF_ALL],
  },
  {
    name: 'groups',
    options: { config: { 'group.1': '1:2', 'group.2': '3' } },
    isQuorum: (sids) => sids.length === 3,
    watchers: [PAGE_OF_ALL],
  },
  {
    name: 'several addresses',
    options: {
      observers: [NEWEST_KIND],
      hasTwoAddresses: true,
      jvmFlags:
        '-Dzookeeper.multiAddress.enabled=true -Dzookeeper.multiAddress.reachabilityCheckEnabled=false',
    },
    watchers: [PAGE_OF_ALL],
  },
];
