// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import type { AlertSuppression, AlertsView, AlertView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { AlertsPane } from '../../../src/pages/connections/alerts-pane.tsx';
import { AlertLinks } from '../../../src/pages/health/alert-links.tsx';
import { PageBench, press } from '../../page-bench.tsx';

const title = { en: 'Disk sync time', zh: '' };
/** A new kind does not compile until it has a row here. */
const WAYS: { [Kind in AlertSuppression['kind']]: [Extract<AlertSuppression, { kind: Kind }>, RegExp] } = {
  mute: [
    {
      kind: 'mute',
      rule: 'member-silent',
      id: 'member-silent zk-2',
      about: 'zk-2',
      mute: { who: 'ada', reason: 'new disk', atMs: 7, untilMs: 3_600_000 },
      units: { count: 5, names: ['a', 'b', 'c', 'd', 'e'] },
    },
    /member-silent · zk-2.*Muted by ada until .*: new disk.*a, b, c and 2 more/,
  ],
  maintenance: [
    {
      kind: 'maintenance',
      window: { id: 'w1', member: null, who: 'ada', reason: 'upgrade', atMs: 7, untilMs: 9 },
    },
    /All members.*In maintenance until .*, started by ada: upgrade/,
  ],
  forgotten: [{ kind: 'forgotten', id: 'solr:/solr' }, /solr:\/solr.*Forgotten/],
  disabled: [{ kind: 'disabled', rule: 'overloaded' }, /Vivarium itself is overloaded.*Turned off/],
  delay: [
    { kind: 'delay', rule: 'fsync', title, forMs: 7_200_000, defaultMs: 0 },
    /Disk sync time.*2 h instead of 0 s/,
  ],
  limit: [{ kind: 'limit', rule: 'fsync', title, limit: 200, defaultLimit: 90 }, /fsync.*from 90 to 200/],
  backgroundOff: [{ kind: 'backgroundOff' }, /Background reads are disabled/],
};
const NONE: AlertsView = { rules: [], suppressions: [], firing: [], messages: [], destinations: [] };
const rows = (): string[] => [...document.querySelectorAll('tbody tr')].map((row) => row.textContent ?? '');

it('lists each way to suppress an alert in Settings, and ends those that users have set', async () => {
  const bench = new PageBench();
  let suppressions: AlertSuppression[] = Object.values(WAYS).map(([way]) => way);
  const end = (kind: AlertSuppression['kind']) => () => {
    suppressions = suppressions.filter((each) => each.kind !== kind);
    return {};
  };
  bench.answers['/alerts'] = () => ({ ...NONE, suppressions });
  bench.answers['/health/unmute'] = end('mute');
  bench.answers['/applications/unforget'] = end('forgotten');
  bench.answers['/maintenance/end'] = end('maintenance');
  await bench.show(<AlertsPane />);
  expect(rows()).toEqual(Object.values(WAYS).map(([, text]) => expect.stringMatching(text)));
  await press('Unmute');
  await press('Resume alerts');
  await press('End maintenance');
  expect(bench.posts).toEqual([
    ['/health/unmute', { id: 'member-silent zk-2', atMs: 7 }],
    ['/applications/unforget', { id: 'solr:/solr' }],
    ['/maintenance/end', { id: 'w1' }],
  ]);
  expect(rows()).toHaveLength(suppressions.length);
});

it.each([
  [['overloaded'], '1 alert about Vivarium itself is firing'],
  [['overloaded', 'lag'], '2 alerts are firing'],
])('says on Health whether the firing alerts %j are only about Vivarium', async (names, text) => {
  const bench = new PageBench();
  const rules = names.map((rule) => ({
    rule,
    forMs: 0,
    limit: null,
    isAboutVivarium: rule === 'overloaded',
  }));
  const firing = names.map(
    (rule): AlertView => ({
      rule,
      about: null,
      level: 'soon',
      value: null,
      text: title,
      sinceMs: 0,
      endedMs: null,
    }),
  );
  bench.answers['/alerts'] = () => ({ ...NONE, rules, firing });
  await bench.show(<AlertLinks hasSetup={false} />);
  expect(screen.getAllByRole('link')[0]?.textContent).toBe(text);
});
