// @vitest-environment happy-dom
import type { VerdictView } from '@vivarium/contract';
import { expect, it, vi } from 'vitest';
import { useLeaderNotice } from '../../src/app-shell/leader-notice.ts';
import { switchNotifications } from '../../src/app-shell/notifications.ts';
import { useStream } from '../../src/shared/stores/stream-store.ts';
import { PageBench, report } from '../page-bench.tsx';
import { ensemble } from '../pages/ensemble/members.ts';

function Tab(): null {
  useLeaderNotice(useStream((now) => now.ensemble?.standing.verdict));
  return null;
}

it('gives each new leader and each lost quorum its own notification, which all tabs share', async () => {
  const bench = new PageBench();
  const tags: string[] = [];
  class FakeNotification {
    static readonly permission = 'granted';
    static readonly requestPermission = async () => 'granted';
    constructor(_title: string, { tag }: { tag: string }) {
      tags.push(tag);
    }
  }
  vi.stubGlobal('Notification', FakeNotification);
  await switchNotifications(true);
  await bench.show([<Tab key="first" />, <Tab key="second" />]);
  const { standing } = ensemble();
  const lost: VerdictView = { kind: 'unreachable', silent: [] };
  for (const [epoch, leaderName] of ['a', 'b', 'a'].entries())
    for (const verdict of [{ ...standing.verdict, leaderName }, lost])
      report({ ensemble: ensemble({ standing: { ...standing, epoch, verdict } }) });
  expect([tags.length, new Set(tags).size]).toEqual([12, 6]);
});
