import {
  type ConfiguredMember,
  EMPTY_VIEW,
  type EnsembleView,
  type EventBody,
  type FailureKind,
  foldEvent,
  isAnswering,
  isOut,
  type Judged,
  judgeStop,
  type MemberStatus,
  type Mode,
} from '../src/index.ts';
import { STATUS } from './events.ts';

export type Seat = Partial<Pick<ConfiguredMember, 'role' | 'group' | 'weight'>>;
export const THREE: readonly Seat[] = [{}, {}, {}];
export const FIVE: readonly Seat[] = [...THREE, {}, {}];
export const zxidIn = (epoch: number, count = 1): number => epoch * 2 ** 32 + count;

/** Returns `up` if a member answers, `down` on evidence that it does not run or serve, and otherwise `unknown`. */
export function stateOf(member: Judged): 'unknown' | 'up' | 'down' {
  if (isAnswering(member)) return 'up';
  return isOut(member) ? 'down' : 'unknown';
}

/** A view of the members `polled` of an ensemble whose server ids begin at 1. */
export class Watched {
  view: EnsembleView = EMPTY_VIEW;
  #nowMs = 0;

  constructor(seats: readonly Seat[] | null, polled: readonly number[]) {
    for (const id of polled)
      this.fold(id, { type: 'memberListed', name: `zk${id}`, address: `zk${id}:2181` });
    if (seats === null) return;
    const members = seats.map((seat, at): ConfiguredMember => {
      const unpolled = polled.includes(at + 1) ? {} : { unpolled: { name: `zk${at + 1}`, address: '' } };
      return { id: at + 1, server: at + 1, role: 'voter', ...seat, ...unpolled };
    });
    this.fold(0, { type: 'membersConfigured', members, strays: [] });
  }

  fold(member: number, body: EventBody): this {
    this.#nowMs += 50;
    this.view = foldEvent(this.view, { seq: 0, atMs: this.#nowMs, wallMs: this.#nowMs, member, ...body });
    return this;
  }

  wait(ms: number): this {
    this.#nowMs += ms;
    return this;
  }

  says(id: number, mode: Mode, zxid = zxidIn(1), more: Partial<MemberStatus> = {}): this {
    return this.fold(id, { type: 'statusPolled', status: { ...STATUS, mode, zxid, ...more } });
  }

  fails(id: number, kind: FailureKind): this {
    return this.fold(id, { type: 'statusUnavailable', kind, reason: { code: 'quoted', text: kind } });
  }

  /** The outcome of stopping each member; null for one that does not answer. */
  get stops(): (string | null)[] {
    const { members, verdict, cuts } = this.view;
    const leader = verdict.kind === 'led' ? verdict.leader : null;
    const ensemble = { members, cuts, leader, isLeaderUnseen: verdict.kind === 'leaderUnseen' };
    return members.map(({ id }) => judgeStop(ensemble, id)?.outcome ?? null);
  }
}
