import { describe, expect, it } from 'vitest';
import { readRecording, recordingName, recordingText } from '../../../src/pages/failover/recording-file.ts';
import { view } from './failovers.ts';

describe('file of a failover record', () => {
  it('contains the complete record', () => {
    expect(readRecording(recordingText(view))).toEqual(view);
    expect(recordingName(view)).toBe('failover-e7-1970-01-01T00-00-10.json');
  });

  it('of the first release, which has only English texts, gets reason codes when it is read', () => {
    const causes = ["the leader's link closed: the other side closed it", 'the moon is full'];
    const marks = causes.map((cause, n) => ({ n, tMs: n, member: 1, kind: 'roleEnded', cause }));
    const file = JSON.stringify({ format: 'vivarium-failover', version: 1, record: { ...view, marks } });
    expect(readRecording(file).marks).toEqual([
      {
        n: 0,
        tMs: 0,
        member: 1,
        kind: 'roleEnded',
        reason: { code: 'leaderLinkClosed', why: { code: 'closedByOther' } },
      },
      { n: 1, tMs: 1, member: 1, kind: 'roleEnded', reason: { code: 'quoted', text: 'the moon is full' } },
    ]);
  });

  it('of version 1 gets the current names and client totals when it is read', () => {
    const read = (stored: object) => {
      const marks = [{ n: 0, tMs: 0, member: 0, kind: 'gapOpened', means: 'status-poll' }];
      const summary = { ...view.summary, gapResolutionMs: 10, membersWithFigures: 2, ...stored };
      const record = { ...view, summary, marks };
      return readRecording(JSON.stringify({ format: 'vivarium-failover', version: 1, record }));
    };
    const clients = { before: 30, after: 31, afterTMs: 2_100, untilTMs: 2_200, isPartial: false };
    expect(read({ clients })).toEqual({
      ...view,
      summary: { ...view.summary, highestClientTotal: clients },
      marks: [{ n: 0, tMs: 0, member: 0, kind: 'gapOpened', dataSource: 'status-poll' }],
    });
    const clientRecovery = { before: 30, after: 20, transient: 7, unconfirmed: 3 };
    expect(read({ clients, clientRecovery }).summary).toEqual({
      ...view.summary,
      clientRecovery: { before: 30, after: 23 },
    });
  });

  it.each([
    ['{', 'notJson'],
    ['null', 'notRecording'],
    ['{"format":"vivarium-failover","version":3,"record":{}}', 'otherVersion'],
    ['{"format":"vivarium-failover","version":1,"record":{}}', 'notRecording'],
    [recordingText(view).replace('"tMs": 9', '"tMs": "soon"'), 'notRecording'],
  ])('is refused with the cause if it is invalid: %s', (text, fault) => {
    expect(() => readRecording(text)).toThrow(expect.objectContaining({ fault }));
  });
});
