import { type KubeTarget, tunnelOf } from '@vivarium/config';
import { expect, it } from 'vitest';
import { inPodLog, LAST_ERRORS, SERVER_LINES } from '../../src/health/engine/diagnostic-command.ts';

const target = tunnelOf({ kube: 'shop/zk', kubeContext: 'my prod' }) as KubeTarget;

it.each([
  ['zk-1.headless.shop.svc.cluster.local:2181', 'zk-1'],
  ['', 'POD'],
])('searches the log of the member "%s" with kubectl', (member, pod) => {
  expect(inPodLog(LAST_ERRORS, target, member).split('\n')[0]).toBe(
    `kubectl logs ${pod} --context 'my prod' -n shop | grep -E 'WARN|ERROR' | tail -n 20`,
  );
});

it('keeps a command that searches no log when kubectl reaches the members', () => {
  expect(inPodLog(SERVER_LINES, target, 'zk-1')).toBe(SERVER_LINES);
});
