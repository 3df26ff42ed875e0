import { describe, expect, it } from 'vitest';
import { THREE, Watched, zxidIn } from '../../../../packages/timeline/test/watched.ts';
import { statusReportOf } from '../../src/health/report/status-report.ts';

const three = (): Watched => new Watched(THREE, [1, 2, 3]);
/** zk3 leads, zk2 follows, and zk1 has not answered. */
const led = (): Watched => three().says(3, 'leader').says(2, 'follower');
const UNLISTED = 'The member list could not be read, so there may be other members.';

describe('a row of vivarium status', () => {
  it.each([
    ['follower', 'serving', 'serving'],
    ['observer', 'serving', 'serving'],
    ['read-only', 'not serving', 'partial'],
    ['looking', 'not serving', 'partial'],
  ] as const)('calls a member in mode %s "%s", and its ensemble "%s"', (mode, state, whole) => {
    const report = statusReportOf(led().says(1, mode, zxidIn(1, 26), { connections: 7 }).view);
    const row = {
      condition: expect.any(Object),
      server: 1,
      name: 'zk1',
      mode,
      state,
      zxid: '0x10000001a',
      clients: 7,
      cause: null,
    };
    expect([report.members[0], report.state]).toEqual([row, whole]);
  });

  it.each([
    ['refused', 'down'],
    ['not-zookeeper', 'down'],
    ['not-serving', 'not serving'],
    ['timeout', 'not observed'],
    ['unreachable', 'not observed'],
    ['not-whitelisted', 'not observed'],
  ] as const)('calls a member with the failure %s "%s", without its old figures', (kind, state) => {
    const report = statusReportOf(led().says(1, 'follower').fails(1, kind).view);
    const row = {
      condition: expect.any(Object),
      server: 1,
      name: 'zk1',
      mode: null,
      state,
      zxid: null,
      clients: null,
      cause: kind,
    };
    expect([report.members[0], report.state]).toEqual([row, 'partial']);
  });

  it('marks a member that does not answer while others do', () => {
    const { view } = led().says(1, 'follower').fails(1, 'timeout').wait(200).says(2, 'follower');
    expect(statusReportOf(view).members[0]).toMatchObject({ state: 'not observed', isSilent: true });
  });

  const failed = { name: 'failed', reason: { code: 'quoted', text: 'no proxy' } } as const;
  it.each([
    ['timed out', led],
    ['Vivarium has no working address for it', () => new Watched(THREE, [3])],
    [
      'no proxy',
      () => three().fold(0, { type: 'dataSourceChanged', dataSource: 'status-poll', state: failed }),
    ],
  ])('says why a member was not observed: %s', (cause, watched) => {
    expect(statusReportOf(watched().view).members[0]).toMatchObject({ state: 'not observed', cause });
  });

  it('has no mode for an address at which several servers answer', () => {
    const { view } = led().fold(1, { type: 'addressShared', isShared: true }).says(1, 'follower');
    expect(statusReportOf(view)).toMatchObject({
      state: 'partial',
      members: [{ state: 'serving', mode: null, cause: 'several servers answer at this address' }, {}, {}],
    });
  });
});

describe('the summary of vivarium status', () => {
  const figures = { atMs: 0, followersInSync: 1 };
  const alone = (): Watched => new Watched(null, [1]);

  it.each([
    ['serving', 'The server is serving requests in standalone mode.', () => alone().says(1, 'standalone')],
    ['serving', 'The leader is zk3.', () => led().says(1, 'follower')],
    [
      'partial',
      'The leader is zk3. It reports 1 of 2 followers in sync.',
      () => led().says(3, 'leader', zxidIn(1), { figures }),
    ],
    ['partial', `The leader is zk1. ${UNLISTED}`, () => alone().says(1, 'leader', zxidIn(1), { figures })],
    [
      'partial',
      'A member is serving requests, so there is a leader, but it is not visible from here.',
      () => three().says(1, 'follower').says(2, 'follower').says(3, 'follower'),
    ],
    [
      'broken',
      'The ensemble has no leader with a quorum.',
      () => led().fails(1, 'refused').fails(2, 'refused'),
    ],
    [
      'unknown',
      `None of the responding members is serving requests. ${UNLISTED}`,
      () => alone().says(1, 'read-only'),
    ],
    ['partial', 'The leader is zk3.', () => new Watched(THREE, [3, 9]).says(3, 'leader')],
    [
      'partial',
      'The leader is zk3. zk1 is running standalone.',
      () => led().says(1, 'standalone').says(2, 'follower'),
    ],
    [
      'broken',
      'These servers do not form one ensemble.',
      () => three().says(1, 'standalone').says(2, 'standalone'),
    ],
    [
      'unknown',
      'Cannot determine from here whether the ensemble is serving requests.',
      () => three().fails(1, 'timeout'),
    ],
  ])('is %s: %s', (state, summary, watched) => {
    expect(statusReportOf(watched().view)).toMatchObject({ state, summary });
  });
});

it('names the servers that one configuration lists and the leader does not count', () => {
  const { summary } = statusReportOf({ ...led().view, uncountedServers: [{ sid: 4, host: 'zk4' }] });
  expect(summary).toContain('one server also lists server.4 (zk4), which the leader does not count.');
});
