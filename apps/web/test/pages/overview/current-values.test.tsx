// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import type { Finding, OutlineView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { ApplicationsPane } from '../../../src/pages/overview/applications-pane.tsx';
import { AttentionPane } from '../../../src/pages/overview/attention/attention-pane.tsx';
import { KeyFigures } from '../../../src/pages/overview/key-figures.tsx';
import { PageBench, report, textOf } from '../../page-bench.tsx';
import { DOWN, ensemble, member } from '../ensemble/members.ts';

it('shows a request rate and a response time only while a member serves clients', async () => {
  const bench = new PageBench();
  const fromMs = Date.now() - 20_000;
  const averages = { packetsReceivedPerSecond: [148, 148], answerMs: [4.8, 4.8] };
  const members = [{ id: 1, name: 'zk-1', silent: [], averages, peaks: {} }];
  bench.answers['/series'] = () => ({ fromMs, sinceMs: fromMs, stepMs: 10_000, count: 2, members });
  await bench.show(<KeyFigures />);
  expect(textOf('key-figures')).toMatch(/148.*4\.8/);
  report({ ensemble: ensemble({ members: [member(1, DOWN)] }) });
  expect(textOf('key-figures')).not.toMatch(/148|4\.8/);
});

it.each([
  [60_000, true],
  [1_000, false],
])('dates an outline that was read %i ms before the page was opened: %s', async (ageMs, isDated) => {
  const outline = { applications: [], readAtMs: Date.now() - ageMs } as unknown as OutlineView;
  await new PageBench().show(<ApplicationsPane ensemble={ensemble()} outline={outline} troubles={[]} />);
  expect(screen.queryByText(/as of .*updating/) !== null).toBe(isDated);
});

it('lists a critical problem above a warning, even if it is pending', async () => {
  const problem = (id: string, more: object) => {
    const text = { en: id, zh: id };
    const subject = { kind: 'znode', name: '/solr' };
    return {
      id,
      rule: id,
      subject,
      text,
      evidence: text,
      consequence: text,
      fix: text,
      link: null,
      ...more,
    } as unknown as Finding;
  };
  const problems = [
    problem('warning', { level: 'soon' }),
    problem('critical', { level: 'now', confirmAtMs: 0 }),
  ];
  await new PageBench().show(<AttentionPane problems={problems} />);
  expect([...document.querySelectorAll('li > a')].map((each) => each.textContent)).toEqual([
    'critical',
    'warning',
  ]);
});
