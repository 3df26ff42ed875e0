// @vitest-environment happy-dom

import { fireEvent, screen, within } from '@testing-library/react';
import type { ActivityEntry, MaintenanceWindow, OutageClients } from '@vivarium/contract';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { FailoverPage } from '../../../src/pages/failover/failover-page.tsx';
import { PageBench, press, report, settle } from '../../page-bench.tsx';
import { ensemble } from '../ensemble/members.ts';
import { summary, whole } from './failovers.ts';

const QUIET: OutageClients = {
  fromMs: 10_000,
  toMs: 52_000,
  isOver: true,
  sessions: 'polled',
  entries: [],
  more: false,
};

function lockTaken(path: string, name: string): ActivityEntry {
  const facts = { what: 'lockTaken', path, name, formerPath: `${path}/a` } as const;
  const nobody = { who: null, failover: null, job: null, writes: null };
  return { kind: 'event', atMs: 30_000, about: 'applications', facts, ...nobody };
}

/** Opens the page, and returns the text of its pane about the clients and the Markdown that it copies. */
async function open(
  clients: Partial<OutageClients>,
  ended: readonly MaintenanceWindow[] = [],
): Promise<{ pane: string; markdown: string }> {
  const bench = new PageBench();
  bench.answers['/maintenance'] = () => ({ active: [], ended });
  bench.answers['/activity/outages'] = () => ({ members: [], missedElections: [] });
  bench.answers['/activity/clients'] = () => ({ ...QUIET, ...clients });
  bench.answers['/ensemble/failover'] = () => whole;
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  onTestFinished(() => writeText.mockRestore());
  report({ ensemble: ensemble({ failovers: [summary] }) });
  await bench.show(<FailoverPage />, 'failover');
  await settle();
  await press('Copy as Markdown');
  const pane = screen.getByRole('region', { name: 'Clients in this period' }).textContent;
  return { pane, markdown: writeText.mock.calls[0]?.[0] ?? '' };
}

// happy-dom has no fonts, for which the ring waits before it measures its labels.
beforeAll(() => {
  Object.assign(document, { fonts: new EventTarget() });
  return () => Reflect.deleteProperty(document, 'fonts');
});

it.each([
  ['polled', 'No ended sessions were seen'],
  ['pending', 'may not be listed yet'],
  ['partial', 'could not see sessions for part of this period'],
  ['unseen', 'could not see sessions in this period'],
] as const)('says what an empty list means if the sessions are %s', async (sessions, sentence) => {
  for (const text of Object.values(await open({ sessions, readUntilMs: 20_000 }))) {
    expect(text).toContain(sentence);
    expect(text.includes('No ended sessions')).toBe(sessions === 'polled');
  }
});

it('copies the summary, the timeline, the rows and a link to the record', async () => {
  const { pane, markdown } = await open({ entries: [lockTaken('/locks/a', 'b')] });
  expect(pane).toContain('Client b acquired the lock at /locks/a');
  expect(markdown).toMatch(
    /^## ZooKeeper incident.*Writes stopped for.*### What happened\n\n1\. .*won the election.*\n- \d\d:\d\d:\d\d · Client b acquired the lock at `\/locks\/a`\n.*\/failover\/\d+>\)\n$/s,
  );
});

it.each([0, summary.startedAtMs + 600_000])(
  'marks an election only inside a window: from %i',
  async (atMs) => {
    const window = {
      id: 'w',
      member: null,
      reason: 'new <b>',
      who: 'ann',
      atMs,
      untilMs: atMs + summary.startedAtMs + 600_000,
    };
    const { markdown } = await open({}, [window]);
    expect(markdown.includes(' · planned: new \\<b\\>\n')).toBe(atMs === 0);
    fireEvent.click(within(screen.getByRole('region', { name: 'History' })).getByRole('link'));
    await settle();
    const heading = screen.getByRole('heading', { level: 1 }).textContent;
    expect(heading).toContain('became leader');
    expect(heading.endsWith(' · planned: new <b>')).toBe(atMs === 0);
  },
);

it('keeps the names that clients chose as text in the Markdown', async () => {
  const { markdown } = await open({ entries: [lockTaken('/a`b', '[x](http://a) <b> @all')] });
  expect(markdown).toContain('Client \\[x\\](http\\://a) \\<b\\> \\@all acquired the lock at `` /a`b ``\n');
});

it('does not report a quiet period if its records were dropped', async () => {
  for (const text of Object.values(await open({ isDropped: true }))) {
    expect(text).toContain('no longer keeps all records');
    expect(text).not.toMatch(/no changes/i);
  }
});

it('lists and copies what happened to the clients in a follower’s outage', async () => {
  const bench = new PageBench();
  const outage = {
    ...{
      id: 'a-1',
      revision: 1,
      name: 'zk1',
      electionId: null,
      sinceMs: 900_000,
      untilMs: 920_000,
      awayMs: 20_000,
    },
    ...{ startBoundsMs: { min: 899_000, max: 901_000 }, endBoundsMs: { min: 919_000, max: 921_000 } },
  };
  bench.answers['/activity/outages'] = () => ({ members: [outage], missedElections: [] });
  bench.answers['/activity/clients'] = (query) => ({
    ...QUIET,
    entries:
      query.get('from') === '899000' && query.get('to') === '921000' ? [lockTaken('/locks/a', 'b')] : [],
  });
  bench.answers['/ensemble/failover'] = () => whole;
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  onTestFinished(() => writeText.mockRestore());
  report({ ensemble: ensemble({ failovers: [summary] }) });
  await bench.show(<FailoverPage />, 'failover');
  await settle();
  const pane = () => screen.getByRole('region', { name: 'Clients in this period' }).textContent;
  expect(pane()).not.toContain('acquired the lock');
  fireEvent.click(screen.getByText(/zk1 stopped responding/));
  await settle();
  expect(pane()).toContain('Client b acquired the lock at /locks/a');
  await press('Copy as Markdown');
  expect(writeText.mock.calls[0]?.[0]).toMatch(
    /zk1 stopped responding · back after 20.*acquired the lock.*outage=a-1>/s,
  );
});
