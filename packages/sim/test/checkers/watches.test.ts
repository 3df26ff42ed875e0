import { ErrorCode, EventType, type Zxid } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { InvariantChecker } from '../../src/checkers/invariant-checker.ts';
import { Effects } from '../../src/checkers/witness/effects.ts';
import { checkWatches } from '../../src/checkers/witness/watches.ts';
import type { Operation, SessionRecord, StreamItem } from '../../src/history/history.ts';

const { nodeCreated, nodeDataChanged, nodeDeleted } = EventType;

function watch(type: 'getData' | 'exists', zxid: number, err: number = ErrorCode.ok): StreamItem {
  const operation = { call: { type, path: '/a', watch: true }, reply: { err } } as Operation;
  return { type: 'reply', operation, zxid: zxid as Zxid };
}

function reconnect(zxid: number, event: number): StreamItem[] {
  return [
    { type: 'detached' },
    { type: 'event', event, path: '/a', zxid: -1 as Zxid },
    { type: 'watchesRestored', zxid: zxid as Zxid },
  ];
}

/** Checks a stream in which an ACL hides the deletion of `/a` at zxid 2. It is created again at zxid 5. */
function reportsOf(
  more: readonly StreamItem[],
  isCreatedAgain = false,
  ownedBy: number | null = null,
): string[] {
  const effects = new Effects();
  effects.note([{ type: 'deleted', path: '/a', ownedBy: 2 }], 2 as Zxid);
  if (isCreatedAgain) effects.note([{ type: 'created', path: '/a', ownedBy }], 5 as Zxid);
  const stream = [watch('getData', 1), watch('exists', 3, ErrorCode.noNode), ...more];
  const reports: string[] = [];
  const checker = new InvariantChecker((_, message) => reports.push(message));
  checkWatches({ id: 1n, client: 1, stream } as SessionRecord, effects, checker);
  return reports;
}

describe('a watch that the client holds in both lists', () => {
  it('may report the missed deletion after a reconnect', () => {
    expect(reportsOf(reconnect(4, nodeDeleted))).toEqual([]);
  });

  it.each([nodeCreated, nodeDataChanged])('must not report event %i for a missing znode', (event) => {
    expect(reportsOf(reconnect(4, event))).toHaveLength(1);
  });

  it('must not report a missed creation of a znode that the client may not read', () => {
    expect(reportsOf(reconnect(6, nodeCreated), true)).toEqual([]);
    expect(reportsOf(reconnect(6, nodeCreated), true, 2)).toEqual([
      expect.stringContaining('against its ACL'),
    ]);
  });

  it('is in one list again if it is set after it has fired', () => {
    const stream = [...reconnect(4, nodeDeleted), watch('getData', 6), ...reconnect(7, nodeCreated)];
    expect(reportsOf(stream, true)).toHaveLength(1);
  });
});
