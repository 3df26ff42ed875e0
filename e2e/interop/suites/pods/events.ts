import type { Pod, StatefulSet } from '../../../harness/stateful-set.ts';

/** One change of the cluster. The dashboards are checked during it, and again when it has settled. */
export interface Step {
  readonly act?: () => Promise<void>;
  /** The pods that the dashboards cannot reach during the step. */
  readonly cutOff?: readonly Pod[];
  /** Whether the state is kept for longer than the dashboard's timeouts and its session. */
  readonly lasts?: true;
}

type Steps = (set: StatefulSet, leader: Pod) => Step[];

const replace = (set: StatefulSet, pod: Pod): Step[] => [
  { act: () => set.delete(pod) },
  { act: () => set.startServer(pod) },
];

/** Each event begins and ends with three members that serve. */
export const EVENTS = {
  'leader killed': (set, leader) => [
    { act: () => set.killServer(leader) },
    { act: () => set.startServer(leader) },
  ],
  'pod replaced': replace,
  'rolling restart': (set) =>
    set.pods.toReversed().map((pod) => ({ act: () => set.delete(pod).then(() => set.startServer(pod)) })),
  'cut off from the leader': (_, leader) => [{ cutOff: [leader], lasts: true }, {}],
  'cut off from all': (set) => [{ cutOff: set.pods, lasts: true }, {}],
  'DNS down': (set, leader) => [
    { act: () => set.stopDns(), lasts: true },
    { act: () => set.killServer(leader) },
    { act: () => set.startDns().then(() => set.startServer(leader)) },
  ],
} as const satisfies Record<string, Steps>;

export type EventName = keyof typeof EVENTS;
