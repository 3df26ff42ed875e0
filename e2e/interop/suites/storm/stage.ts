import { type DrillClient, EPHEMERAL } from '../../../drills/drill-client.ts';
import type { DrillMember } from '../../../drills/drill-member.ts';
import { Scene } from '../../../drills/scene.ts';
import { DashboardClient } from '../../../harness/dashboard-client.ts';
import { NEWEST_KIND } from '../../../harness/index.ts';
import { until } from '../../../harness/until.ts';
import { Vivarium } from '../../../harness/vivarium-up.ts';

const CLIENTS = 30;
const WAVE_TIMEOUT_MS = 10_000;
/** The sessions of all waves come from 127.0.0.200. */
export const WAVE_HOST = 200;

/** A stop by the test's own clock. The member was out at least from `stoppedMs` to `launchedMs`. */
export interface Stop {
  readonly name: string;
  readonly askedMs: number;
  readonly stoppedMs: number;
  readonly launchedMs: number;
  readonly servingMs: number;
  readonly wasLeader: boolean;
}

/** Three Apache members with steady clients and a dashboard, and the record of what was done to them. */
export class Stage {
  readonly scene: Scene;
  readonly stops: Stop[] = [];
  readonly ends = { expired: 0, closed: 0 };
  api!: DashboardClient;
  #vivarium!: Vivarium;

  private constructor(scene: Scene) {
    this.scene = scene;
  }

  static async run(use: (stage: Stage) => Promise<void>): Promise<void> {
    const scene = await Scene.create('storm', 3, { kind: NEWEST_KIND, whitelist: '*' });
    try {
      const stage = new Stage(scene);
      await stage.#start();
      await use(stage);
    } finally {
      await scene.end();
    }
  }

  async #start(): Promise<void> {
    const { scene } = this;
    scene.configure({ maxClientCnxns: '0', forceSync: 'no' });
    await scene.start();
    const writer = scene.client(9);
    await writer.createAll(['/tick', '/workers']);
    scene.every(100, () => writer.set('/tick', 'x'));
    for (let host = 10; host < 10 + CLIENTS; host += 1) {
      const client = scene.client(host);
      await client.get('/tick');
      scene.every(1_000, () => client.get('/tick'));
    }
    await this.#enter(Vivarium.connectedTo(scene.addresses.join()));
    scene.atEnd(() => this.#vivarium.discard());
  }

  async #enter(starting: Promise<Vivarium>): Promise<void> {
    this.#vivarium = await starting;
    this.api = await DashboardClient.enter(this.#vivarium);
    await this.untilAllServe();
  }

  async restartDashboard(): Promise<void> {
    await this.#vivarium.stop();
    await this.#enter(Vivarium.on(0, this.#vivarium.dataDir, ['--connect', this.scene.addresses.join()]));
  }

  async untilAllServe(): Promise<void> {
    await this.api.until(
      'the dashboard sees three members that serve',
      ({ members, client }) =>
        client.state === 'connected' &&
        members.filter(({ mode }) => mode === 'leader' || mode === 'follower').length === 3,
    );
  }

  /** Kills a member, and starts it again. Resolves two seconds after all members serve. */
  async restart(member: DrillMember): Promise<void> {
    const { scene } = this;
    const wasLeader = (await member.mode()) === 'leader';
    const askedMs = Date.now();
    await member.kill();
    const stoppedMs = Date.now();
    await scene.wait(2_500);
    const launchedMs = Date.now();
    await scene.start([member]);
    this.stops.push({
      name: member.address,
      askedMs,
      stoppedMs,
      launchedMs,
      servingMs: Date.now(),
      wasLeader,
    });
    await until('all members serve', async () =>
      (await Promise.all(scene.members.map((each) => each.mode()))).every(Boolean),
    );
    await scene.wait(2_000);
  }

  /** Opens sessions with one ephemeral znode each, lists them as the Clients page does, and ends them. */
  async wave(size: number, how: 'expired' | 'closed'): Promise<void> {
    const first = this.ends.expired + this.ends.closed;
    const clients = Array.from(
      { length: size },
      (): DrillClient => this.scene.client(WAVE_HOST, { timeoutMs: WAVE_TIMEOUT_MS }),
    );
    // The members' listen queues are short.
    for (let at = 0; at < size; at += 25)
      await Promise.all(
        clients
          .slice(at, at + 25)
          .map((each, n) => each.create(`/workers/w${first + at + n}`, '', EPHEMERAL)),
      );
    await until('the dashboard lists the wave', async () => {
      await Promise.all(clients.map((each) => each.ping()));
      return (await this.api.text('/api/sessions')).includes(`/workers/w${first + size - 1}"`);
    });
    if (how === 'closed') await Promise.all(clients.map((each) => each.closeSession()));
    for (const client of clients) client.halt();
    this.ends[how] += size;
  }
}
