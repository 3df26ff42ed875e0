import { type Finished, freePort, type RunOptions, run } from '../../harness/index.ts';
import { NetworkHost, SUBNET, whyNoNamespaces } from '../../harness/network.ts';

/** The hosts on which the members of a deployment run. */
export interface Hosts {
  /** Description for the report. */
  readonly description: string;
  readonly members: readonly Host[];
  remove(): Promise<void>;
}

export interface Host {
  readonly clientPort: number;
  /** Host name that the other members use. */
  readonly name: string;
  /** host:quorum:election, as in a server line of zoo.cfg. */
  readonly peerAddress: string;
  run(file: string, args: readonly string[], options?: RunOptions): Promise<Finished>;
}

/**
 * Creates a network namespace for each host name, so that all hosts can use the usual ports. A virtual switch in a
 * separate namespace connects the hosts. If creating namespaces is not permitted, all hosts use the loopback address
 * with different ports.
 */
export async function hostsFor(names: readonly string[]): Promise<Hosts> {
  return (await whyNoNamespaces()) === null ? namespaces(names) : loopback(names);
}

async function loopback(names: readonly string[]): Promise<Hosts> {
  const members: Host[] = [];
  for (const _ of names) {
    const [clientPort, quorum, election] = [await freePort(), await freePort(), await freePort()];
    members.push({ clientPort, name: '127.0.0.1', peerAddress: `127.0.0.1:${quorum}:${election}`, run });
  }
  return {
    description: 'on loopback, as this process may not make network namespaces',
    members,
    remove: async () => undefined,
  };
}

async function namespaces(names: readonly string[]): Promise<Hosts> {
  const hub = await NetworkHost.hub();
  const table = names.map((name, index) => `${SUBNET}.${index + 2} ${name}`);
  const made = [hub];
  const members: Host[] = [];
  for (const [index, name] of names.entries()) {
    const host = await hub.attach(index + 2, table);
    made.push(host);
    members.push({ clientPort: 2181, name, peerAddress: `${name}:2888:3888`, run: host.run.bind(host) });
  }
  const remove = async (): Promise<void> => {
    for (const host of made) await host.remove();
  };
  return { description: 'each in a network namespace of its own', members, remove };
}
