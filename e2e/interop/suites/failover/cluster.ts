import type { ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { installApacheVersion, type NEWEST_APACHE } from '../../../harness/index.ts';
import { type Layout, type Pod, StatefulSet } from '../../../harness/stateful-set.ts';
import { until } from '../../../harness/until.ts';
import { terminate } from '../../../harness/vivarium-up.ts';
import { type Answer, acceptsWrites, type Fault, isSettled, leads, type Term, type Truth } from './truth.ts';

/** How an ensemble is deployed. */
export interface Deployment {
  readonly version: typeof NEWEST_APACHE | '3.4.14';
  readonly layout: Layout;
  readonly settings: readonly string[];
  /** Set if a member's address and name vanish when it stops. */
  readonly hasContainers?: true;
  /** Server id of the member that does not vote. */
  readonly observer?: number;
}

type WitnessLine = { readonly atMs: number } & (
  | { readonly wroteIn: number }
  | { readonly sid: number; readonly answer: Answer; readonly epoch?: number }
);

/** Apache's members, the faults done to them, and what `witness.py` sees of them. Emits `change` when the truth does. */
export class Cluster extends EventEmitter<{ change: [] }> {
  readonly set: StatefulSet;
  readonly deployment: Deployment;
  readonly terms: Term[] = [];
  readonly #witness: ChildProcess;
  readonly #answers = new Map<number, Answer>();
  readonly #faults = new Map<number, Fault>();
  /** The server id behind each IP address that a member has had. */
  readonly #addresses = new Map<string, number>();

  private constructor(set: StatefulSet, deployment: Deployment, witness: ChildProcess) {
    super();
    this.set = set;
    this.deployment = deployment;
    this.#witness = witness;
    createInterface({ input: witness.stdout! }).on('line', (line) => this.#note(JSON.parse(line)));
    for (const pod of set.pods) this.#announce(pod);
  }

  static async start(deployment: Deployment): Promise<Cluster> {
    const { version, settings, layout } = deployment;
    await installApacheVersion(version);
    const set = await StatefulSet.start(`apache-${version}`, settings, layout);
    const host = await set.addOutsider();
    const script = join(import.meta.dirname, 'witness.py');
    return new Cluster(
      set,
      deployment,
      host.spawn('/usr/bin/python3', [script], { stdio: ['pipe', 'pipe', 'inherit'] }),
    );
  }

  /** The truth for somebody who can reach every member. */
  get truth(): Truth {
    const members = this.set.pods.map(({ sid }) => ({
      sid,
      isVoter: sid !== this.deployment.observer,
      answer: this.#answers.get(sid) ?? 'none',
      fault: this.#faults.get(sid) ?? null,
      isInSight: true,
    }));
    return { atMs: Date.now(), members, isBalanced: false };
  }

  get leader(): Pod {
    const leader = this.set.pods[this.truth.members.findIndex(leads)];
    if (leader === undefined) throw new Error('no member leads');
    return leader;
  }

  get followers(): Pod[] {
    return this.set.pods.filter(({ sid }) => this.#answers.get(sid) === 'follower');
  }

  /** Returns the server id of the member with this name or IP address. */
  sidAt(host: string): number | undefined {
    return this.#addresses.get(host) ?? this.set.pods.find(({ name }) => name === host)?.sid;
  }

  async untilSettled(): Promise<void> {
    const sinceMs = Date.now();
    const hasWritten = (): boolean => (this.terms.at(-1)?.lastWriteMs ?? 0) > sinceMs;
    await until(
      'the members settle',
      () => isSettled(this.truth) && (!acceptsWrites(this.truth) || hasWritten()),
    );
    await this.set.routeService();
  }

  /** Ends a member's process, and its container with it. */
  async stop(pod: Pod, signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    this.#setFault(pod, 'stopped');
    if (signal === 'SIGTERM') await terminate(pod.server!);
    await this.crash(pod);
    if (this.deployment.hasContainers) await this.set.delete(pod);
  }

  /** Kills a member's process. Its address and name stay. */
  async crash(pod: Pod): Promise<void> {
    this.#setFault(pod, 'stopped');
    await this.set.killServer(pod);
    this.#answers.delete(pod.sid);
    this.emit('change');
  }

  async freeze(pod: Pod): Promise<void> {
    this.#setFault(pod, 'frozen');
    pod.server!.kill('SIGSTOP');
  }

  async powerOff(pod: Pod): Promise<void> {
    this.#setFault(pod, 'powered off');
    await pod.host!.shell('ip link set eth0 down');
    await this.set.killServer(pod);
  }

  async partition(pod: Pod): Promise<void> {
    this.#setFault(pod, 'partitioned');
    await pod.host!.cutFrom(this.set.pods.filter((each) => each !== pod).map(({ host }) => host!));
  }

  /** Undoes all faults. */
  async mend(): Promise<void> {
    for (const pod of this.set.pods) {
      const fault = this.#faults.get(pod.sid);
      if (fault === 'frozen') pod.server!.kill('SIGCONT');
      if (fault === 'partitioned') await pod.host!.cutFrom([]);
      if (fault === 'powered off') await pod.host!.shell('ip link set eth0 up');
      if (pod.server === null) await this.set.startServer(pod);
      if (this.#faults.delete(pod.sid)) this.#announce(pod);
      this.emit('change');
    }
  }

  #setFault({ sid }: Pod, fault: Fault): void {
    this.#faults.set(sid, fault);
    this.emit('change');
  }

  #announce({ sid, host, clientPort }: Pod): void {
    this.#addresses.set(host!.address, sid);
    this.#witness.stdin!.write(`${sid} ${host!.address} ${clientPort}\n`);
  }

  #note(line: WitnessLine): void {
    if ('wroteIn' in line) {
      const term = this.#termOf(line.wroteIn, line.atMs);
      term.firstWriteMs ??= line.atMs;
      term.lastWriteMs = line.atMs;
      return;
    }
    const { sid, answer, epoch, atMs } = line;
    if (answer === 'leader' && epoch !== undefined) this.#termOf(epoch, atMs).leader ??= sid;
    if (answer === (this.#answers.get(sid) ?? 'none')) return;
    // A member does not serve just before it takes a role, even if that fits between two polls.
    for (const each of epoch === undefined ? [answer] : (['not serving', answer] as const)) {
      this.#answers.set(sid, each);
      this.emit('change');
    }
  }

  #termOf(epoch: number, sinceMs: number): Term {
    const known = this.terms.find((term) => term.epoch === epoch);
    if (known !== undefined) return known;
    const term = { epoch, sinceMs, leader: null, firstWriteMs: null, lastWriteMs: null };
    this.terms.push(term);
    this.terms.sort((a, b) => a.epoch - b.epoch);
    return term;
  }
}
