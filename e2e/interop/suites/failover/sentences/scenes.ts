import { CLIENT_PORT } from '../../../../harness/stateful-set.ts';
import { Cluster, type Deployment } from '../cluster.ts';
import { Containers, containerAddress } from '../containers.ts';
import { CHART, COMPOSE, machines, OLD_VMS, VMS } from '../set-ups.ts';
import { type Link, WAYS, type Way } from '../ways.ts';
import type { Strike, Witnessed, WitnessOptions } from '../witnessed.ts';

/** One event, which begins and ends with all members serving. */
export interface Incident {
  /** `each` restarts the members one after the other. */
  readonly victims: 'leader' | 'follower' | 'observer and follower' | 'two' | 'all' | 'each';
  readonly how: Strike;
  /** Set if the fault is undone after this time, before anybody looks. */
  readonly forMs?: number;
}

export const INCIDENTS = {
  'follower restarted': { victims: 'follower', how: 'stop' },
  'follower killed': { victims: 'follower', how: 'kill' },
  "follower's host rebooted": { victims: 'follower', how: 'reboot' },
  'observer and follower stopped': { victims: 'observer and follower', how: 'stop' },
  'leader stopped': { victims: 'leader', how: 'stop' },
  'leader restarted': { victims: 'leader', how: 'stop', forMs: 1_000 },
  'leader killed': { victims: 'leader', how: 'kill' },
  'leader powered off': { victims: 'leader', how: 'power off' },
  'leader frozen': { victims: 'leader', how: 'freeze' },
  'leader frozen for 5 s': { victims: 'leader', how: 'freeze', forMs: 5_000 },
  'two of three stopped': { victims: 'two', how: 'stop' },
  'all restarted': { victims: 'all', how: 'stop' },
  'rolling restart': { victims: 'each', how: 'stop', forMs: 2_000 },
} as const satisfies Record<string, Incident>;

/** One ensemble with one dashboard, which sees its incidents in a row. */
export interface Scene {
  readonly name: string;
  readonly incidents: readonly (keyof typeof INCIDENTS)[];
  readonly flags?: readonly string[];
  /** Returns the part of a member's name that every page shows. */
  nameOf(sid: number): string;
  start(): Promise<{ readonly members: Witnessed; readonly link: Link }>;
}

function inNamespaces(deployment: Deployment, way: Way = 'all names'): Pick<Scene, 'start' | 'nameOf'> {
  return {
    nameOf: (sid) => `zk${sid}`,
    async start() {
      const members = await Cluster.start(deployment);
      return { members, link: await WAYS[way](members) };
    },
  };
}

function inContainers(options: WitnessOptions): Omit<Scene, 'name'> {
  return {
    incidents: ['leader stopped', 'leader killed', 'leader frozen'],
    nameOf: containerAddress,
    async start() {
      const members = await Containers.start(options);
      return { members, link: members.link };
    },
  };
}

/** Twenty cells that operators meet often, and six under a container engine. The longest come first. */
export const SCENES: readonly Scene[] = [
  {
    name: '3.9, defaults',
    ...inNamespaces({ ...VMS, version: '3.9.7' }),
    incidents: [
      'follower restarted',
      'leader stopped',
      "follower's host rebooted",
      'rolling restart',
      'leader frozen for 5 s',
    ],
  },
  {
    name: 'probe, tap and an observer',
    ...inNamespaces({ ...VMS, layout: machines(4, 4), observer: 4, settings: ['4lw.commands.whitelist=*'] }),
    flags: ['--probe', '--tap'],
    incidents: [
      'leader restarted',
      'observer and follower stopped',
      'rolling restart',
      'two of three stopped',
      'leader frozen',
    ],
  },
  { name: 'containers, idle', ...inContainers({ isIdle: true }) },
  {
    name: 'published ports, idle',
    ...inNamespaces({ ...COMPOSE, settings: [], isIdle: true }, 'published ports'),
    nameOf: (sid) => `localhost:${CLIENT_PORT + sid - 1}`,
    incidents: ['leader stopped', 'two of three stopped', 'all restarted'],
  },
  {
    name: 'Kubernetes names, idle',
    ...inNamespaces({ ...CHART, isIdle: true }),
    nameOf: (sid) => `zookeeper-${sid - 1}`,
    incidents: ['rolling restart', 'leader stopped'],
  },
  { name: 'containers, busy', ...inContainers({}) },
  {
    name: '3.4, idle',
    ...inNamespaces({ ...OLD_VMS, isIdle: true }),
    incidents: ['leader killed', 'rolling restart'],
  },
  {
    name: '3.6, five members',
    ...inNamespaces({ ...VMS, version: '3.6.4', layout: machines(5) }),
    incidents: ['follower killed', 'leader powered off'],
  },
  {
    name: 'standalone',
    ...inNamespaces({
      ...VMS,
      layout: { names: ['zk1'], buildConfigLines: () => [`clientPort=${CLIENT_PORT}`] },
    }),
    incidents: ['all restarted'],
  },
];
