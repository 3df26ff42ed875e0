import { NEWEST_APACHE } from '../../../harness/index.ts';
import { BITNAMI, CLIENT_PORT, type Layout } from '../../../harness/stateful-set.ts';
import type { Deployment } from './cluster.ts';
import type { EventName } from './events.ts';
import type { Way } from './ways.ts';

/** One ensemble. Each pair of a way and an event is a cell of the table. */
export interface SetUp extends Deployment {
  readonly name: string;
  readonly ways: readonly Way[];
  readonly events: readonly EventName[];
}

type Named = Omit<SetUp, 'ways' | 'events'>;

/** The configuration of Apache's tutorial, whose server lines have no client port. */
export function machines(count: number, observer?: number): Layout {
  return {
    names: Array.from({ length: count }, (_, at) => `zk${at + 1}`),
    buildConfigLines: (own, pods) => [
      `clientPort=${CLIENT_PORT}`,
      ...(own.sid === observer ? ['peerType=observer'] : []),
      ...pods.map(({ sid, name }) => `server.${sid}=${name}:2888:3888${sid === observer ? ':observer' : ''}`),
    ],
  };
}

const STOCK = { version: NEWEST_APACHE, settings: [] } as const;
export const VMS: Named = { ...STOCK, name: 'VMs 3.10', layout: machines(3) };
export const OLD_VMS: Named = { ...VMS, name: 'VMs 3.4', version: '3.4.14' };
export const CHART: Named = {
  ...STOCK,
  name: 'Bitnami',
  layout: BITNAMI,
  settings: ['4lw.commands.whitelist=srvr, mntr, ruok'],
  hasContainers: true,
};
/** The compose file of the official image, with that image's defaults. */
export const COMPOSE: Named = {
  ...STOCK,
  name: 'compose',
  layout: {
    names: ['zoo1', 'zoo2', 'zoo3'],
    buildConfigLines: (_, pods) =>
      pods.map(({ sid, name }) => `server.${sid}=${name}:2888:3888;${CLIENT_PORT}`),
  },
  settings: ['initLimit=5', 'syncLimit=2'],
  hasContainers: true,
};
const ONE_HOST: Layout = {
  ...machines(3),
  isOneHost: true,
  buildConfigLines: (own, pods) => [
    `clientPort=${own.clientPort}`,
    ...pods.map(({ sid }) => `server.${sid}=127.0.0.1:${2887 + sid}:${3887 + sid}`),
  ],
};

/** On a busy machine, members with the image's short limits would give up their leader by themselves. */
export const SHORT_FORM: readonly SetUp[] = [
  {
    ...COMPOSE,
    settings: ['syncLimit=10'],
    ways: ['published ports'],
    events: ['leader stopped', 'quorum lost'],
  },
];

/** The longest come first, so that the lanes end together. */
export const COMMON_SET_UPS: readonly SetUp[] = [
  {
    ...COMPOSE,
    ways: ['published ports'],
    events: [
      'rest',
      'leader stopped',
      'leader killed',
      'leader frozen',
      'rolling restart',
      'dashboard restarted',
      'quorum lost',
      'all restarted',
    ],
  },
  {
    ...CHART,
    ways: ['headless name'],
    events: [
      'rest',
      'leader stopped',
      'leader killed',
      'rolling restart',
      'dashboard restarted',
      'quorum lost',
      'partition',
    ],
  },
  {
    ...VMS,
    ways: ['one address'],
    events: [
      'rest',
      'given member stopped',
      'partition',
      'leader frozen',
      'rolling restart',
      'all restarted',
    ],
  },
  {
    ...OLD_VMS,
    ways: ['all names'],
    events: ['rest', 'leader stopped', 'follower restarted', 'leader powered off', 'quorum lost', 'sleep'],
  },
  {
    ...VMS,
    name: 'five and an observer',
    layout: machines(6, 6),
    observer: 6,
    ways: ['all names'],
    events: ['rest', 'leader killed', 'observer stopped', 'quorum lost'],
  },
  { ...VMS, ways: ['round trip of 300 ms'], events: ['rest', 'leader killed', 'leader frozen'] },
  { ...CHART, ways: ['port-forward'], events: ['rest', 'leader stopped', 'link ends'] },
  { ...VMS, ways: ['ssh -D'], events: ['leader killed', 'link ends'] },
  { ...VMS, ways: ['HAProxy and members', 'HAProxy alone'], events: ['rest', 'leader killed'] },
  {
    ...STOCK,
    name: "Kafka's standalone",
    layout: { names: ['kafka'], buildConfigLines: () => [`clientPort=${CLIENT_PORT}`, 'maxClientCnxns=0'] },
    ways: ['localhost'],
    events: ['rest', 'given member stopped'],
  },
  {
    ...COMPOSE,
    name: "Docker's standalone",
    layout: { names: ['zoo'], buildConfigLines: () => [`server.1=localhost:2888:3888;${CLIENT_PORT}`] },
    ways: ['published ports'],
    events: ['rest', 'given member stopped'],
  },
  { ...STOCK, name: 'one host', layout: ONE_HOST, ways: ['published ports'], events: ['link ends'] },
  { ...OLD_VMS, ways: ['one address'], events: ['rest'] },
];

const PODS: SetUp = {
  ...CHART,
  name: 'srvr',
  settings: [],
  ways: ['all names', 'headless name', 'service address', 'port-forward to the leader'],
  events: [
    'leader crashed',
    'leader killed',
    'rolling restart',
    'cut off from the leader',
    'cut off from all',
    'DNS down',
    'doctor',
  ],
};

export const POD_SET_UPS: readonly SetUp[] = [
  PODS,
  { ...PODS, name: 'mntr', settings: CHART.settings },
  { ...PODS, name: 'reconfig', settings: ['reconfigEnabled=true'], events: ['leader killed', 'doctor'] },
];

export const SHORT_FORM_OF_PODS: readonly SetUp[] = [
  {
    ...PODS,
    ways: ['headless name', 'port-forward to the leader'],
    events: ['cut off from the leader', 'leader killed'],
  },
];
