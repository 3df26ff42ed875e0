import {
  EMPTY_VIEW,
  type EnsembleView,
  type EventBody,
  type EventStamp,
  foldEvent,
  type Mode,
} from '../src/index.ts';

export const EPOCH = 2 ** 32;

/** Builds the events of an ensemble with three voters and an observer. zk-3 leads epoch 1 from time 100 on. */
export class Timeline {
  view: EnsembleView = EMPTY_VIEW;
  /** Time in which only the wall clock advanced. */
  sleptMs = 0;
  private seq = 0;

  at(atMs: number, member: number, body: EventBody, since: Partial<EventStamp> = {}): this {
    this.seq += 1;
    const stamp = { seq: this.seq, atMs, wallMs: 1_000_000 + atMs + this.sleptMs, member, ...since };
    this.view = foldEvent(this.view, { ...stamp, ...body });
    return this;
  }

  static serving(): Timeline {
    const timeline = new Timeline();
    for (const id of [1, 2, 3, 4]) {
      const role = id === 4 ? 'observer' : 'voter';
      timeline.at(0, id, { type: 'memberListed', name: `zk-${id}`, address: '', role });
      timeline.thread(10, id, 'starting').thread(20, id, 'running');
    }
    return timeline.establish(100, 1, 3, [1, 2], [4]);
  }

  thread(atMs: number, member: number, state: 'starting' | 'running' | 'paused' | 'killed'): this {
    return this.at(atMs, member, {
      type: 'threadChanged',
      state,
      untilMs: null,
      cause: 'asked',
      reason: { code: 'quoted', text: state },
    });
  }

  mode(atMs: number, member: number, mode: Mode): this {
    return this.at(atMs, member, { type: 'modeChanged', mode, reason: { code: 'quoted', text: '' } });
  }

  look(atMs: number, member: number, round: number): this {
    return this.mode(atMs, member, 'looking').at(atMs, member, {
      type: 'electionStarted',
      round,
      reason: { code: 'quoted', text: 'the leader went' },
    });
  }

  establish(
    atMs: number,
    epoch: number,
    leader: number,
    followers: readonly number[],
    observers: readonly number[] = [],
  ): this {
    for (const id of [leader, ...followers, ...observers]) {
      const mode = id === leader ? 'leader' : observers.includes(id) ? 'observer' : 'follower';
      this.at(atMs, id, { type: 'epochEstablished', epoch }).mode(atMs, id, mode);
    }
    return this;
  }

  commit(atMs: number, member: number, zxid: number): this {
    const facts = { session: '0x1', cxid: 1, op: 'setData', paths: ['/a'], bytes: 1 };
    return this.at(atMs, member, { type: 'committed', zxid, ...facts });
  }

  ack(atMs: number, sentAtMs: number): this {
    return this.at(atMs, 0, { type: 'writeAcknowledged', sentAtMs });
  }

  get last() {
    return this.view.failovers.at(-1);
  }
}
