// @vitest-environment happy-dom
import { expect, it, onTestFinished, vi } from 'vitest';
import { CopyIncident } from '../../../src/pages/failover/copy-incident.tsx';
import { timeOfElection } from '../../../src/pages/failover/incident-time.ts';
import { PageBench, press, settle } from '../../page-bench.tsx';
import { whole } from './failovers.ts';

it.each([90_000, null])(
  'says in the Markdown whether a later outage (%s) is not described',
  async (laterMs) => {
    const bench = new PageBench();
    const clients = {
      fromMs: 10_000,
      toMs: 52_000,
      isOver: true,
      sessions: 'polled',
      entries: [],
      more: false,
    };
    bench.answers['/activity/clients'] = () => clients;
    const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    onTestFinished(() => writeText.mockRestore());
    await bench.show(
      <CopyIncident
        label="prod"
        time={timeOfElection(whole.summary)}
        description={{ summary: '', timeline: [], laterOutageMs: laterMs }}
      />,
      'failover',
    );
    await settle();
    await press('Copy as Markdown');
    const markdown = writeText.mock.calls[0]?.[0] ?? '';
    expect(markdown).toContain('ZooKeeper incident');
    expect(markdown.includes('This describes an earlier failover, not the outage at')).toBe(laterMs !== null);
  },
);
