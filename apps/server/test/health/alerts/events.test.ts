import type { AlertDestinationKind, AlertMessage } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { approvalEvent, FailoverEvents } from '../../../src/health/alerts/events.ts';
import { messageFor } from '../../../src/health/alerts/message-forms.ts';
import { electionOf, windowOf } from '../maintenance/window-bench.ts';

const SENDER = { ensemble: 'prod', title: 'Payments', pageUrl: 'https://vivarium.example.com' };
const fresh = () => new FailoverEvents([], 0, false);

describe('the failover event', () => {
  it('is sent once, also over a restart', () => {
    const events = fresh();
    const failovers = [electionOf(10, 1)];
    expect(events.take(failovers, [], 12_000)).toEqual([]);
    const sent = events.take(failovers, [], 16_000);
    expect(sent).toMatchObject([
      {
        value: 800,
        text: { en: 'Failover completed: zk-2 replaced zk-1 as leader. Write downtime was 0.8 s' },
      },
    ]);
    expect(events.take(failovers, [], 17_000)).toEqual([]);
    const stored = sent.map((alert): AlertMessage => ({ id: 1, atMs: 16_000, alert, deliveries: [] }));
    expect(new FailoverEvents(stored, 20_000, false).take(failovers, [], 21_000)).toEqual([]);
    expect(new FailoverEvents([], 900_000, false).take(failovers, [], 901_000)).toEqual([]);
  });

  it('is sent after a restart that came before it was due', () => {
    expect(new FailoverEvents([], 60_000, false).take([electionOf(10, 1)], [], 61_000)).toHaveLength(1);
  });

  it.each([
    ['is running', { endedAtMs: null, toLeader: null }],
    ['started the ensemble', { cause: { kind: 'started' } }],
    ['was only a pause of the leader', { toLeader: 1, toEpoch: null }],
  ])('is not sent for a record that %s', (_, more) => {
    expect(fresh().take([electionOf(10, 1, more)], [], 100_000)).toEqual([]);
  });

  it.each([
    [{ gapMs: 1_234, gapBoundsMs: { min: 1_000, max: 1_500 } }, 'was about 1.2 s', 1_200],
    [{ gapMs: null, gapBoundsMs: { min: 0, max: 1_210 } }, 'was at most 1.3 s', null],
    [{ gapMs: null }, 'was not measured', null],
  ])('states the downtime only as exactly as it is known: %j', (more, text, value) => {
    const [event] = fresh().take([electionOf(10, 1, more)], [], 100_000);
    expect(event).toMatchObject({ value, text: { en: expect.stringContaining(`Write downtime ${text}`) } });
  });

  it('says that a failover inside a maintenance window was planned', () => {
    const [event] = fresh().take([electionOf(10, 1)], [windowOf('zk-1', 0, 60)], 100_000);
    expect(event?.text.en).toMatch(/^Planned failover completed/);
  });
});

it.each<AlertDestinationKind>(['webhook', 'slack', 'alertmanager', 'dingtalk', 'feishu', 'lark', 'wecom'])(
  'links an event to its own page in a message to %s, without a severity in its text',
  (kind) => {
    const job = { id: 'j1', kind: 'import', who: 'ada' } as const;
    const events = [
      ...fresh().take([electionOf(10, 1)], [], 100_000),
      approvalEvent(job, { paths: ['/app'], nodes: 3, untilMs: 0 }, 0),
    ];
    const [failover, approval] = events.map((event) =>
      JSON.stringify(messageFor({ kind }, event, SENDER, 0)),
    );
    expect(failover).toContain(`${SENDER.pageUrl}/c/prod/failover/10`);
    expect(approval).toContain(`${SENDER.pageUrl}/c/prod/jobs/j1`);
    expect(`${failover}${approval}`).not.toMatch(/Advice|firing/);
  },
);
