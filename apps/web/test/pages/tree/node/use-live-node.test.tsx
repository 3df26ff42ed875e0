// @vitest-environment happy-dom
import type { NodeView, StatView } from '@vivarium/contract';
import { expect, it, vi } from 'vitest';
import { useLiveNode } from '../../../../src/pages/tree/node/use-live-node.ts';
import { changeEmitter } from '../../../../src/shared/stores/changes.ts';
import { useNode } from '../../../../src/shared/stores/use-node.ts';
import { PageBench, refusal, settle, textOf } from '../../../page-bench.tsx';

const stat: StatView = {
  ...{ czxid: '0x1', mzxid: '0x2', pzxid: '0x1', ctimeMs: 0, mtimeMs: 0, ephemeralOwner: '0x0' },
  ...{ version: 1, cversion: 0, aversion: 0, dataLength: 3, numChildren: 0 },
};
const later = { ...stat, version: 2, mzxid: '0xa' };
const node = (data: string): NodeView => ({ path: '/a', data, stat, acl: [], aclFault: null, readAtMs: 0 });

function Value() {
  useLiveNode('/a');
  return <p data-testid="value">{useNode('/a').data?.data}</p>;
}

async function open(firstAnswer: unknown): Promise<void> {
  const bench = new PageBench();
  bench.answers['/tree/node'] = vi.fn().mockReturnValueOnce(firstAnswer).mockReturnValue(node('read again'));
  await bench.show(<Value />);
}

it.each([
  ['has its new data', { stat: later, data: 'sent' }, 'sent'],
  ['lacks its new data', { stat: later }, 'read again'],
  ['shows another ACL', { stat: { ...stat, aversion: 1 }, data: 'sent' }, 'read again'],
  ['shows that it was created anew', { stat: { ...later, czxid: '0x9' }, data: 'sent' }, 'read again'],
  ['is older', { stat: { ...stat, version: 0, mzxid: '0x1' }, data: 'sent' }, 'first'],
  ['says nothing new', { stat }, 'first'],
])('the open znode is current after a message that %s', async (_, sent, shown) => {
  await open(node('first'));
  changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a', ...sent });
  await settle();
  expect(textOf('value')).toBe(shown);
});

it('the open znode is read again if it is created while its first read is under way', async () => {
  let answer = (_: Response): void => {};
  await open(
    new Promise((resolve) => {
      answer = resolve;
    }),
  );
  changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a', stat });
  await settle();
  answer(refusal('NONODE'));
  await settle();
  expect(textOf('value')).toBe('read again');
});
