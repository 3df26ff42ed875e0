import { expect, it } from 'vitest';
import { claimOf, levelOf, shownProblems } from '../../../src/pages/applications/shown-problems.ts';
import { withoutRepeats } from '../../../src/pages/applications/without-repeats.ts';
import { details, finding, problem, text } from './samples.ts';

const mute = { reason: 'known', who: 'ann', atMs: 0, untilMs: 1 };

it('lists Health’s findings of the application before what Health does not report yet', () => {
  const findings = [
    finding('muted', { mute }),
    finding('other', { subject: { kind: 'znode', name: '/solr', application: 'solr:/other' } }),
    finding('reported', { level: 'soon' }),
  ];
  const problems = [problem('muted'), problem('recent'), problem('reported', 'soon')];
  const shown = shownProblems(details({ problems }), findings);
  expect(shown.map(({ id, finding }) => [id, finding !== null])).toEqual([
    ['reported', true],
    ['recent', false],
    ['muted', true],
  ]);
});

it('colors the page of a live application only for a finding', () => {
  const problems = [problem('recent')];
  const shown = (...findings: Parameters<typeof shownProblems>[1]) =>
    shownProblems(details({ problems }), findings);
  expect(levelOf(shown(), true)).toBeUndefined();
  expect(levelOf(shown(finding('a', { mute }), finding('b', { level: 'advice' })), true)).toBeUndefined();
  expect(levelOf(shown(finding('a', { level: 'soon' })), true)).toBe('soon');
  expect(levelOf(shown(), false)).toBe('now');
});

it('says that all is well only of a live application that was read in full and lacks nothing', () => {
  const { processes } = details();
  expect(claimOf(details(), [], 'live')).toBe('well');
  expect(claimOf(details(), [], 'past')).toBeNull();
  expect(claimOf(details(), [], 'stale')).toBe('stale');
  expect(claimOf(details({ unread: text('Masked.') }), [], 'live')).toBe('unread');
  expect(claimOf(details({ isForgotten: true }), [], 'live')).toBe('forgotten');
  expect(claimOf(details({ processes: processes && { ...processes, gone: 1 } }), [], 'live')).toBeNull();
  expect(claimOf(details({ backlogs: { total: 1, problems: 1 } }), [], 'live')).toBeNull();
  expect(claimOf(details(), shownProblems(details(), [finding('a', { mute })]), 'live')).toBe('muted');
});

it.each([
  ['1 server is live. There is no active master.', 'HBase: there is no active master', '1 server is live.'],
  ['1 台服务器在线。没有活动的 master。', 'HBase：没有活动的 master', '1 台服务器在线。'],
  ['No broker is live.', 'No broker is live', ''],
  [
    '1 broker is live. a.example leads.',
    'Kafka: only 11 broker is live',
    '1 broker is live. a.example leads.',
  ],
])('leaves out of the summary "%s" what the problem "%s" says', (summary, title, rest) => {
  expect(withoutRepeats(summary, [title])).toBe(rest);
});
