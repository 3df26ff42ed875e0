import { setTimeout as delay } from 'node:timers/promises';
import { type Ensemble, type ServerKind, startEnsemble } from '../../../../../e2e/harness/index.ts';
import type { Relay } from '../../../../../e2e/harness/relay.ts';
import { type OnRequest, startSlowLink } from '../../slow-link.ts';

export const LINK_FAULTS = ['lostRequest', 'lostReply', 'lateCommit', 'memberBehind'] as const;
export type LinkFault = (typeof LINK_FAULTS)[number];

/** Time for a request, and those right behind it, to reach the leader, ms. */
const PASSES_MS = 30;

/** Three members behind one address, whose link to the dashboard can fail at any request. */
export class FaultyLink {
  onRequest: OnRequest = async () => undefined;
  readonly #ensemble: Ensemble;
  readonly #leader: number;
  readonly #followers: readonly number[];
  #relay!: Relay;
  #healed: Promise<unknown> = Promise.resolve();

  private constructor(ensemble: Ensemble, leader: number) {
    this.#ensemble = ensemble;
    this.#leader = leader;
    this.#followers = [1, 2, 3].filter((sid) => sid !== leader);
  }

  static async start(kind: ServerKind): Promise<FaultyLink> {
    const ensemble = await startEnsemble({ members: [kind, kind, kind], proxied: true, label: 'faults' });
    const link = new FaultyLink(ensemble, (await ensemble.untilLed()).sid);
    link.#relay = await startSlowLink(link.#portOf(1), 0, (request) => link.onRequest(request));
    return link;
  }

  /** The dashboard's address. */
  get address(): string {
    return this.#relay.address;
  }

  /** An address without faults, at which reads see every commit. */
  get leaderAddress(): string {
    return this.#ensemble.member(this.#leader).server.address;
  }

  /**
   * Strikes the request that `onRequest` has, and moves the sessions to another member.
   *
   * @param forMs how long members stay behind
   * @throws to drop the request
   */
  strike(fault: LinkFault, forMs: number): void {
    const relay = this.#relay;
    const next = this.#followers.find((sid) => this.#portOf(sid) !== relay.target) as number;
    // Only the leader accepts a session while both followers receive nothing.
    relay.target = this.#portOf(fault === 'lateCommit' ? this.#leader : next);
    if (fault === 'lostRequest') throw new Error('the request is lost');
    const stalled = { lostReply: [], lateCommit: this.#followers, memberBehind: [next] }[fault];
    for (const sid of stalled) this.#ensemble.links?.stall(this.#leader, sid);
    const release = relay.holdReplies();
    this.#healed = (async () => {
      await delay(PASSES_MS);
      relay.cut();
      release();
      if (stalled.length > 0) await delay(forMs);
      this.#ensemble.links?.heal();
    })();
  }

  /** Resolves when the last fault is over. */
  async healed(): Promise<void> {
    await this.#healed;
  }

  async close(): Promise<void> {
    await this.#relay.close();
    await this.#ensemble.end();
  }

  #portOf(sid: number): number {
    return this.#ensemble.member(sid).server.port;
  }
}
