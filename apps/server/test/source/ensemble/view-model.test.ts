import {
  EMPTY_VIEW,
  type EnsembleView,
  type EventBody,
  foldEvent,
  type MemberStatus,
} from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { txnsBetween } from '../../../src/source/ensemble/txns/txns-between.ts';
import { EnsembleViewModel } from '../../../src/source/ensemble/views/view-model.ts';

const status = (zxid: number, mode: MemberStatus['mode'] = 'standalone', connections = 1): MemberStatus => ({
  version: '3.9.5-x, built on y',
  mode,
  zxid,
  latencyMs: { min: 0, avg: 0.5, max: 3 },
  received: 10,
  sent: 9,
  connections,
  outstanding: 0,
  nodeCount: 5,
});

class Subject {
  readonly viewModel = new EnsembleViewModel({ label: 'local', embedded: true, pollIntervalMs: 250 }, 1_000);
  private view: EnsembleView = EMPTY_VIEW;
  private seq = 0;

  constructor(...ids: number[]) {
    for (const id of ids)
      this.emit(id, { type: 'memberListed', name: `zk-${id}`, address: `127.0.0.1:${id}` });
  }

  emit(member: number, body: EventBody): this {
    this.seq += 1;
    const wallMs = 1_000 * this.seq;
    this.view = foldEvent(this.view, { seq: this.seq, atMs: wallMs, wallMs, member, ...body });
    this.viewModel.update(this.view);
    return this;
  }

  answers(member: number, told: MemberStatus): this {
    return this.emit(member, { type: 'statusPolled', status: told });
  }

  falls(member: number): this {
    return this.emit(member, {
      type: 'statusUnavailable',
      kind: 'refused',
      reason: { code: 'quoted', text: 'connection refused' },
    });
  }
}

describe('ensemble view', () => {
  it('shows a member as unknown before its first answer', () => {
    const [member] = new Subject(1).viewModel.view().members;
    expect([member?.condition.state, member?.mode, member?.polledAtMs]).toEqual(['unknown', null, null]);
  });

  it('lists a configuration problem once, preferring a member’s own report to a conclusion', () => {
    const subject = new Subject(1, 2);
    const { viewModel } = subject.answers(1, status(0x10));
    viewModel.changes();
    const even = { kind: 'evenVoters', voters: 2 } as const;
    const concluded = [{ ...even, seenBy: [1, 2], dataSource: 'conf' as const }];
    viewModel.derive(concluded);
    const told = viewModel.changes();
    expect(told.map(({ kind }) => kind)).toEqual(['standing']);
    expect(viewModel.standing().reasons).toEqual(concluded);
    viewModel.derive(structuredClone(concluded));
    expect(viewModel.changes()).toEqual([]);
    subject.emit(2, { type: 'faultsChanged', faults: [even] });
    expect(viewModel.standing().reasons).toEqual([{ ...even, seenBy: [2], dataSource: 'srvr' }]);
  });

  it('shows the values of a status answer, and null for sessions that it does not contain', () => {
    const { viewModel } = new Subject(1).answers(1, status(0x10));
    expect(viewModel.view().members[0]).toMatchObject({
      condition: { state: 'standalone' },
      mode: 'standalone',
      zxid: '0x10',
      sessions: null,
      polledAtMs: 2_000,
    });
    expect(viewModel.view().poll.command).toBe('srvr');
  });

  it('keeps the last values of a member that stopped answering, with their time', () => {
    const { viewModel } = new Subject(1).answers(1, status(0x10, 'standalone', 7)).falls(1);
    expect(viewModel.view().members[0]).toMatchObject({
      condition: { state: 'down' },
      reason: { code: 'quoted', text: 'connection refused' },
      connections: 7,
      polledAtMs: 2_000,
    });
  });

  it('sends each change once, and computes every member’s lag behind the leader', () => {
    const subject = new Subject(1, 2, 3)
      .answers(1, status(2 ** 32 + 4, 'follower'))
      .answers(2, status(2 ** 32 + 9, 'leader'))
      .answers(3, status(2 ** 32 + 9, 'observer'));
    const kinds = subject.viewModel.changes().map(({ kind }) => kind);
    expect(kinds).toEqual(['member', 'member', 'member', 'standing']);
    expect(subject.viewModel.changes()).toEqual([]);
    expect(subject.viewModel.view().members.map(({ lagTxns }) => lagTxns)).toEqual([5, 0, 0]);
    expect(subject.viewModel.view().standing).toMatchObject({
      leader: 2,
      verdict: { kind: 'led', inStep: 2 },
    });
    subject.answers(1, status(2 ** 32 + 5, 'follower'));
    expect(subject.viewModel.changes()).toMatchObject([{ kind: 'member', member: { id: 1, lagTxns: 4 } }]);
  });

  it('counts transactions per interval, and returns null without a leader', () => {
    const subject = new Subject(1).answers(1, status(10));
    subject.viewModel.addTxnBucket(1_000);
    subject.answers(1, status(14)).viewModel.addTxnBucket(1_250);
    subject.falls(1).viewModel.addTxnBucket(1_500);
    subject.answers(1, status(20)).viewModel.addTxnBucket(1_750);
    expect(subject.viewModel.txnBuckets(10).map(({ txns }) => txns)).toEqual([0, 4, null, 6]);
    expect(subject.viewModel.txnBuckets(2).map(({ spanMs }) => spanMs)).toEqual([250, 250]);
  });

  it('counts only the transactions of the new epoch after an election', () => {
    expect(txnsBetween(null, 5)).toBe(0);
    expect(txnsBetween(5, 9)).toBe(4);
    expect(txnsBetween(9, 5)).toBe(0);
    expect(txnsBetween(2 ** 32 + 9, 2 * 2 ** 32 + 3)).toBe(3);
  });
});
