import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freshDirectory } from '../../../harness/index.ts';
import { forward, NetworkHost } from '../../../harness/network.ts';
import { CLIENT_PORT, HEADLESS, type Pod, SERVICE } from '../../../harness/stateful-set.ts';
import { requirePackages } from '../../debian-packages.ts';
import { SshTunnel } from '../../ssh-tunnel.ts';
import type { Cluster } from './cluster.ts';

/** The machine of a dashboard, and its way to the members. */
export interface Link {
  readonly host: NetworkHost;
  readonly connect: string;
  readonly flags?: readonly string[];
  /** The members that the connect string leads to. */
  readonly given: readonly Pod[];
  /** The members that can be found and asked one by one. */
  readonly visible: readonly Pod[];
  readonly isBalanced?: true;
  /** The members behind the loopback ports from 2181 on. */
  readonly forwarded?: readonly Pod[];
  /** Makes the way lead to the members as they are deployed at present, except to those that are cut off. */
  route(cutOff: readonly Pod[]): Promise<void>;
}

export const WAYS = {
  'all names': async ({ set }) => direct(await set.addClient(), set.pods),
  'one address': async ({ set, followers, deployment }) => {
    const given = followers.slice(0, 1);
    // ZooKeeper 3.4 does not publish its members.
    return {
      ...direct(await set.addClient(), given),
      visible: deployment.version === '3.4.14' ? given : set.pods,
    };
  },
  'headless name': async ({ set }) => ({ ...direct(await set.addClient(), set.pods), connect: HEADLESS }),
  'service address': async ({ set }) => ({
    ...direct(await set.addClient(), set.pods),
    connect: SERVICE,
    isBalanced: true,
  }),
  'round trip of 300 ms': async ({ set }) => direct(await set.addOutsider(300), set.pods),
  localhost: async ({ set: { pods } }) => ({
    ...direct(pods[0]!.host!, pods),
    connect: `localhost:${CLIENT_PORT}`,
    forwarded: pods,
  }),
  'published ports': ({ set }) => forwardsTo(set.pods),
  'port-forward': ({ followers }) => forwardsTo(followers.slice(0, 1)),
  'port-forward to the leader': ({ leader }) => forwardsTo([leader]),
  'ssh -D': throughSsh,
  'HAProxy and members': async (cluster) =>
    behindHaproxy(cluster, await cluster.set.addClient(), cluster.set.pods),
  'HAProxy alone': async (cluster) => behindHaproxy(cluster, await cluster.set.addClient(), []),
} as const satisfies Record<string, (cluster: Cluster) => Promise<Link>>;

export type Way = keyof typeof WAYS;

const addressOf = ({ name, clientPort }: Pod): string => `${name}:${clientPort}`;
const hostsOf = (pods: readonly Pod[]): NetworkHost[] => pods.flatMap(({ host }) => host ?? []);

function direct(host: NetworkHost, given: readonly Pod[]): Link {
  const connect = given.map(addressOf).join();
  return { host, connect, given, visible: given, route: (cutOff) => host.cutFrom(hostsOf(cutOff)) };
}

/** As with Docker's proxy and `kubectl port-forward`, a port is open only while its container exists. */
async function forwardsTo(pods: readonly Pod[]): Promise<Link> {
  const host = await NetworkHost.isolated();
  const open = new Map<Pod, { readonly to: NetworkHost; readonly end: () => Promise<void> }>();
  const route = async (cutOff: readonly Pod[]): Promise<void> => {
    for (const [at, pod] of pods.entries()) {
      const to = cutOff.includes(pod) ? null : pod.host;
      if (open.get(pod)?.to === to) continue;
      await open.get(pod)?.end();
      if (to === null) open.delete(pod);
      else
        open.set(pod, {
          to,
          end: forward({ host, port: CLIENT_PORT + at }, { host: to, port: pod.clientPort }),
        });
    }
  };
  const connect = pods.map((_, at) => `localhost:${CLIENT_PORT + at}`).join();
  return { host, connect, given: pods, visible: pods, forwarded: pods, route };
}

async function throughSsh({ set }: Cluster): Promise<Link> {
  const [laptop, bastion] = [await NetworkHost.isolated(), await set.addOutsider()];
  const tunnel = await SshTunnel.start({ laptop, bastion, targets: set.pods.map(({ name }) => `${name}:*`) });
  let isOpen = false;
  const route = async (cutOff: readonly Pod[]): Promise<void> => {
    if (isOpen === (cutOff.length === 0)) return;
    isOpen = !isOpen;
    await (isOpen ? tunnel.open() : tunnel.close());
  };
  return { ...direct(laptop, set.pods), flags: ['--proxy', `socks5://127.0.0.1:${tunnel.port}`], route };
}

/** A firewall drops the packets between `host` and the members that are not `visible`. */
async function behindHaproxy({ set }: Cluster, host: NetworkHost, visible: readonly Pod[]): Promise<Link> {
  await requirePackages({ haproxy: '/usr/sbin/haproxy' });
  const proxy = await set.addOutsider();
  const connect = `${proxy.address}:${CLIENT_PORT}`;
  const file = join(freshDirectory('haproxy'), 'haproxy.cfg');
  const lines = [
    ...['global', 'maxconn 200', 'listen zookeeper', `bind ${connect}`, 'mode tcp', 'balance roundrobin'],
    ...['timeout connect 5s', 'timeout client 60s', 'timeout server 60s'],
    ...set.pods.map((pod) => `server ${pod.name} ${addressOf(pod)} check`),
  ];
  writeFileSync(file, `${lines.join('\n')}\n`);
  proxy.spawn('/usr/sbin/haproxy', ['-db', '-f', file]);
  const hidden = hostsOf(set.pods.filter((pod) => !visible.includes(pod)));
  return { host, connect, given: set.pods, visible, isBalanced: true, route: () => host.cutFrom(hidden) };
}
