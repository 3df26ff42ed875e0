// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import { FAULT_TEXTS } from '@vivarium/contract';
import { expect, it, vi } from 'vitest';
import { LinkBanner } from '../../src/app-shell/link-banner.tsx';
import { formatTime } from '../../src/shared/i18n/format.ts';
import { TreeContext } from '../../src/shared/stores/tree-context.ts';
import type { TreeStore } from '../../src/shared/stores/tree-store.ts';
import { FaultNote } from '../../src/shared/ui/notes/fault-note.tsx';
import { PageBench, press, report } from '../page-bench.tsx';
import { ensemble, lost } from '../pages/ensemble/members.ts';

it.each(['NO_SESSION', 'SESSION_ENDED'] as const)('%s is one alert, also if a pane has it', async (code) => {
  const fault = { code, ...FAULT_TEXTS[code] };
  await new PageBench().show(
    <TreeContext value={{} as TreeStore}>
      <LinkBanner />
      <FaultNote fault={fault} />
    </TreeContext>,
  );
  expect(screen.getByRole('alert').textContent).toContain(code);
  report({ link: { state: 'refused', fault } });
  expect(screen.getAllByRole('alert')).toHaveLength(1);
  expect(screen.getByRole('status').textContent).toBe('Not available until you sign in again.');
});

it.each([
  ['credentials', 'login', ensemble(), 'the connection problem is resolved'],
  ['unknownCa', 'tls', lost(), 'the connection problem is resolved'],
  ['refused', 'port', lost(), 'ZooKeeper resumes serving requests'],
] as const)('a lost connection is a short note during the problem %s', async (kind, step, view, until) => {
  await new PageBench().show(<FaultNote fault={{ code: 'CONNECTIONLOSS', ...FAULT_TEXTS.CONNECTIONLOSS }} />);
  const problem = { kind, step, about: null, server: 'zk:2181' };
  report({ ensemble: { ...view, client: { ...view.client, problem } } });
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.getByRole('status').textContent).toBe(`Not available until ${until}.`);
});

it('says since when the page is outdated while the server is unreachable, and retries on request', async () => {
  const retryNow = vi.fn();
  await new PageBench().show(
    <TreeContext value={{ session: { retryNow } } as unknown as TreeStore}>
      <LinkBanner />
    </TreeContext>,
  );
  expect(screen.queryByRole('alert')).toBeNull();
  report({ link: { state: 'lost', retryAtMs: 0 }, heardAtMs: 5_000 });
  expect(screen.getByRole('alert').textContent).toContain(
    `unreachable, retrying nowEverything below was last updated at ${formatTime(5_000)}`,
  );
  await press('Retry now');
  expect(retryNow).toHaveBeenCalledOnce();
});
