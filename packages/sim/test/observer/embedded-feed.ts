import {
  EMPTY_VIEW,
  type EnsembleView,
  type EventBody,
  foldEvent,
  type ThreadState,
} from '@vivarium/timeline';
import type { MemberHost } from '../../src/host/member-host.ts';
import type { SimPrng } from '../../src/prng/prng.ts';
import type { Stage } from './faults.ts';
import type { Act } from './incidents.ts';

const CANARY_MS = 50;
/** On a busy machine, a thread's end and the report of it are up to this far apart, ms. */
const LAG_MS = 40;

const STATES: Partial<Record<Act, readonly ThreadState[]>> = {
  kill: ['killed'],
  start: ['starting', 'running'],
  pause: ['paused'],
  resume: ['running'],
};

/** Folds the members' own events and the test writes, as the dashboard does for the ensemble in its process. */
export class EmbeddedFeed {
  view: EnsembleView = EMPTY_VIEW;
  readonly #stage: Stage;
  readonly #prng: SimPrng;

  constructor(stage: Stage, prng: SimPrng) {
    this.#stage = stage;
    this.#prng = prng;
    const { world, setUp, truth, machine } = stage;
    for (const { sid, node } of world.hosts) {
      const role = sid <= setUp.voters ? 'voter' : 'observer';
      this.#fold(sid, { type: 'memberListed', name: node, address: node, role });
      this.#threads(sid, 'start');
    }
    this.#fold(0, { type: 'canaryChanged', enabled: true, path: '/canary' });
    truth.onEvents = (sid, events) => {
      for (const event of events) this.#fold(sid, event);
    };
    machine.every(CANARY_MS, () => {
      if (truth.periods.at(-1)?.leader != null) this.#acknowledge();
    });
  }

  /** Reports an act. A killed thread ends before or after that report, and in the latter case answers a last write. */
  acted(act: Act, { sid }: MemberHost): void {
    const { machine, truth } = this.#stage;
    const lagMs = this.#prng.between(1, LAG_MS);
    if (act !== 'kill') this.#threads(sid, act);
    else if (this.#prng.chance(1, 2)) machine.after(lagMs, () => this.#threads(sid, act));
    else {
      this.#threads(sid, act);
      if (truth.outages.at(-1)?.fromMs === machine.wallMs()) machine.after(lagMs, () => this.#acknowledge());
    }
  }

  #acknowledge(): void {
    this.#fold(0, { type: 'writeAcknowledged', sentAtMs: this.#stage.machine.nowMs() - 1 });
  }

  #threads(sid: number, act: Act): void {
    const told = {
      untilMs: null,
      cause: 'asked',
      detail: act,
      reason: { code: 'quoted', text: act },
    } as const;
    for (const state of STATES[act] ?? []) this.#fold(sid, { type: 'threadChanged', state, ...told });
  }

  #fold(member: number, body: EventBody): void {
    const { machine } = this.#stage;
    const stamp = { seq: 0, atMs: machine.nowMs(), wallMs: machine.wallMs(), member };
    this.view = foldEvent(this.view, { ...body, ...stamp });
  }
}
