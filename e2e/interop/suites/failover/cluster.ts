import { setTimeout as delay } from 'node:timers/promises';
import type { APACHE_VERSIONS } from '../../../harness/apache-versions.ts';
import { installApacheVersion } from '../../../harness/index.ts';
import type { NetworkHost } from '../../../harness/network.ts';
import { type Layout, type Pod, StatefulSet } from '../../../harness/stateful-set.ts';
import { terminate } from '../../../harness/vivarium-up.ts';
import { leads } from './truth.ts';
import { type Strike, Witnessed, type WitnessOptions } from './witnessed.ts';

const SHUTDOWN_MS = 3_000;

/** How an ensemble is deployed. */
export interface Deployment extends WitnessOptions {
  readonly version: (typeof APACHE_VERSIONS)[number];
  readonly layout: Layout;
  readonly settings: readonly string[];
  /** Set if a member's address and name vanish when it stops. */
  readonly hasContainers?: true;
}

/** Apache's members in network namespaces. */
export class Cluster extends Witnessed {
  readonly set: StatefulSet;
  readonly deployment: Deployment;

  /** The server id behind each IP address that a member has had. */
  readonly #addresses = new Map<string, number>();

  private constructor(set: StatefulSet, deployment: Deployment, host: NetworkHost) {
    super(host, deployment);
    this.set = set;
    this.deployment = deployment;

    for (const pod of set.pods) this.#announce(pod);
  }

  static async start(deployment: Deployment): Promise<Cluster> {
    const { version, settings, layout } = deployment;
    await installApacheVersion(version);
    const set = await StatefulSet.start(`apache-${version}`, settings, layout);
    return new Cluster(set, deployment, await set.addOutsider());
  }

  get leader(): Pod {
    const leader = this.set.pods[this.truth.members.findIndex(leads)];
    if (leader === undefined) throw new Error('no member leads');
    return leader;
  }

  get followers(): Pod[] {
    return this.set.pods.filter(({ sid }) => this.answers.get(sid) === 'follower');
  }

  /** Returns the server id of the member with this name or IP address. */
  sidAt(host: string): number | undefined {
    return this.#addresses.get(host) ?? this.set.pods.find(({ name }) => name === host)?.sid;
  }

  override async untilSettled(): Promise<void> {
    await super.untilSettled();
    await this.set.routeService();
  }

  async strike(sid: number, how: Strike): Promise<void> {
    const pod = this.set.pods[sid - 1]!;
    if (how === 'freeze') return this.freeze(pod);
    if (how !== 'power off') await this.stop(pod, how === 'kill' ? 'SIGKILL' : 'SIGTERM');
    // A host that shuts down stops its services before its network.
    if (how === 'reboot') await delay(SHUTDOWN_MS);
    if (how === 'power off' || how === 'reboot') await this.powerOff(pod);
  }

  end(): Promise<void> {
    return this.set.end();
  }

  /** Ends a member's process, and its container with it. */
  async stop(pod: Pod, signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    this.setFault(pod.sid, 'stopped');
    if (signal === 'SIGTERM') await terminate(pod.server!);
    await this.crash(pod);
    if (this.deployment.hasContainers) await this.set.delete(pod);
  }

  /** Kills a member's process. Its address and name stay. */
  async crash(pod: Pod): Promise<void> {
    this.setFault(pod.sid, 'stopped');
    await this.set.killServer(pod);
    this.answers.delete(pod.sid);
    this.emit('change');
  }

  async freeze(pod: Pod): Promise<void> {
    this.setFault(pod.sid, 'frozen');
    pod.server!.kill('SIGSTOP');
  }

  async powerOff(pod: Pod): Promise<void> {
    this.setFault(pod.sid, 'powered off');
    await pod.host!.shell('ip link set eth0 down');
    await this.set.killServer(pod);
  }

  async partition(pod: Pod): Promise<void> {
    this.setFault(pod.sid, 'partitioned');
    await pod.host!.cutFrom(this.set.pods.filter((each) => each !== pod).map(({ host }) => host!));
  }

  async repair(): Promise<void> {
    for (const pod of this.set.pods) {
      const fault = this.faults.get(pod.sid);
      if (fault === 'frozen') pod.server!.kill('SIGCONT');
      if (fault === 'partitioned') await pod.host!.cutFrom([]);
      if (fault === 'powered off') await pod.host!.shell('ip link set eth0 up');
      if (pod.server === null) await this.set.startServer(pod);
      if (this.faults.delete(pod.sid)) this.#announce(pod);
      this.emit('change');
    }
  }

  #announce({ sid, host, clientPort }: Pod): void {
    this.#addresses.set(host!.address, sid);
    this.locate(sid, host!.address, clientPort);
  }
}
