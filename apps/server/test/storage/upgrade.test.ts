import { describe, expect, it } from 'vitest';
import { upgradeAlerts } from '../../src/storage/upgrade/alerts.ts';
import { upgradeElection } from '../../src/storage/upgrade/elections.ts';
import { upgradeEvent, upgradeEventList } from '../../src/storage/upgrade/events.ts';

const ENDED = { code: 'threadEnded' };
const ALERT = { rule: 'lag', about: 'zk-2', value: 1_500 };
const TODAYS_ALERT = {
  ...ALERT,
  level: 'now',
  text: { en: 'zk-2 is 1,500 transactions behind the leader', zh: 'zk-2 落后 leader 1,500 个事务' },
};
const REJECTED = { code: 'rejected', status: 410 };
const TOTAL = { before: 10, after: 11, afterTMs: 900, untilTMs: 900, isPartial: false };

describe.each([
  [
    'alerts without a text, a level or the reason of a delivery',
    upgradeAlerts,
    {
      firing: [{ alert: ALERT }],
      messages: [
        {
          alert: ALERT,
          deliveries: [{ cause: null }, { cause: 'HTTP 500' }, { cause: 'HTTP 410', reason: REJECTED }],
        },
      ],
    },
    {
      firing: [{ alert: TODAYS_ALERT }],
      messages: [
        {
          alert: TODAYS_ALERT,
          deliveries: [
            { reason: null },
            { reason: { code: 'quoted', text: 'HTTP 500' } },
            { reason: REJECTED },
          ],
        },
      ],
    },
  ],
  ['the event of an alert without a text', upgradeEvent, { alert: ALERT }, { alert: TODAYS_ALERT }],
  [
    'events with an English cause',
    upgradeEventList,
    {
      events: [
        { facts: { cause: 'its thread was ended', reason: null } },
        { facts: { cause: null, reason: null } },
      ],
    },
    { events: [{ facts: { reason: ENDED } }, { facts: { reason: null } }] },
  ],
  [
    'client totals that leave new connections out',
    upgradeEvent,
    { facts: { recovery: { verdict: 'back', after: 20, transient: 7, unconfirmed: 3 } } },
    { facts: { recovery: { verdict: 'back', after: 23 } } },
  ],
  [
    'a partial client total that names no members',
    upgradeElection,
    {
      record: {
        clients: { ...TOTAL, counts: {}, recovery: { verdict: 'unknown', after: 20, unconfirmed: 0 } },
      },
    },
    { record: { clients: { counts: {}, recovery: { verdict: 'unknown', after: null } } } },
  ],
  [
    'an election with only the highest client total',
    upgradeElection,
    {
      record: {
        marks: [{ means: 'status-poll', cause: 'any wording', reason: ENDED }],
        clients: {
          ...TOTAL,
          untilTMs: null,
          laterChanges: { 3: [{ means: 'status-poll', failure: { cause: 'any wording', reason: ENDED } }] },
        },
      },
    },
    {
      record: {
        marks: [{ dataSource: 'status-poll', reason: ENDED }],
        clients: {
          highestTotal: TOTAL,
          laterChanges: { 3: [{ dataSource: 'status-poll', failure: { reason: ENDED } }] },
        },
      },
    },
  ],
])('the conversion of %s', (_, upgrade, stored, current) => {
  it('gives the current format', () => {
    expect(upgrade(stored)).toEqual(current);
  });

  it('leaves the current format unchanged', () => {
    expect(upgrade(current)).toEqual(current);
  });
});
