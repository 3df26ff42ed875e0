import { CLIENT_PORT, HEADLESS } from '../../../harness/stateful-set.ts';
import type { Cluster } from './cluster.ts';
import type { Truth } from './truth.ts';
import type { Link } from './ways.ts';

/** What the addresses mean on a dashboard's machine, and what can be known there. */
export class Viewpoint {
  readonly link: Link;
  /** Whether the servers publish the list of their members. */
  readonly knowsMembers: boolean;
  /** Whether several servers answer at the given address, which may then be listed beside the members. */
  readonly isAddressShared: boolean;
  /** Whether a stopped member refuses connections or is missed in the leader's `mntr`. A missing name proves nothing. */
  readonly canProveStops: boolean;
  readonly #cluster: Cluster;

  constructor(cluster: Cluster, link: Link) {
    const { version, hasContainers, settings } = cluster.deployment;
    this.link = link;
    this.isAddressShared = link.isBalanced === true || link.connect === HEADLESS;
    this.canProveStops =
      !hasContainers || link.forwarded !== undefined || settings.some((line) => line.includes('mntr'));
    this.knowsMembers = version !== '3.4.14';
    this.#cluster = cluster;
  }

  /** Returns the member at an address. The server id that Vivarium claims counts only if the address does not decide. */
  sidOf(address: string, claimed?: number | null): number | undefined {
    const [host = '', port] = address.split(':');
    const forwarded = host === 'localhost' ? this.link.forwarded?.[Number(port) - CLIENT_PORT] : undefined;
    return forwarded?.sid ?? this.#cluster.sidAt(host) ?? claimed ?? undefined;
  }

  /** If the server lines name 127.0.0.1, ended forwards cannot be told from stopped members until sight returns. */
  looksStopped({ members }: Truth): boolean {
    return this.#cluster.deployment.layout.isOneHost === true && members.some(({ isInSight }) => !isInSight);
  }
}
