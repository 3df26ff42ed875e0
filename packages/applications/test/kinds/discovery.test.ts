import { expect, it } from 'vitest';
import { discovery, dubbo } from '../../src/index.ts';
import { modelOf, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { certaintyOf, findingsOf } from './findings-of.ts';

it.each(['', '/prod'])('recognises the services of Curator below "%s"', async (above) => {
  const [tree, root] = [RecordedTree.read('discovery', above), `${above}/discovery`];
  expect(await certaintyOf(discovery, tree, root)).toBe('certain');
  expect(await modelOf(discovery, tree, root)).toMatchObject({
    facts: { kind: 'discovery', services: 2, instances: 3, isPartial: false },
    processes: [
      { sessions: [0x101n], role: 'instance', name: '10.0.0.1:8082', clientName: 'orders' },
      { sessions: [0x102n], clientName: 'orders' },
      { sessions: [0x103n], clientName: 'payments' },
    ],
  });
  expect(await findingsOf(discovery, tree, root)).toEqual([]);
});

it('does not count an instance that is OUT_OF_SERVICE, and reports its service', async () => {
  const tree = RecordedTree.exported('discovery-out-of-service');
  expect((await modelOf(discovery, tree, '/services')).facts.instances).toBe(1);
  expect(await findingsOf(discovery, tree, '/services')).toEqual([
    expect.stringMatching(/^now .*127\.0\.0\.1:26702 of billing is out of service/),
  ]);
});

it('reports a service without instances, but not one whose instance is masked or static', async () => {
  const tree = RecordedTree.exported('discovery').add('/services/mail');
  tree.hide(tree.paths.find((path) => path.startsWith('/services/billing/')) ?? '');
  tree.add('/services/db/1', {
    text: JSON.stringify({ name: 'db', id: '1', address: 'db', serviceType: 'STATIC' }),
  });
  expect(statusesOf(await modelOf(discovery, tree, '/services'))).toEqual({
    billing: 'unknown',
    db: 'unknown',
    mail: 'noCopy',
    orders: 'ok',
  });
});

it('shares /services with Dubbo, and each takes its own instances', async () => {
  const text = JSON.stringify({ name: 'mail', id: '1', address: 'mail', serviceType: 'DYNAMIC' });
  const tree = RecordedTree.exported('dubbo-application-level').add('/services/mail/1', {
    text,
    session: '9',
  });
  expect(await certaintyOf(discovery, tree, '/services')).toBe('certain');
  expect(statusesOf(await modelOf(discovery, tree, '/services'))).toEqual({ mail: 'ok' });
  expect((await modelOf(dubbo, tree, '/dubbo')).facts.providers).toBe(1);
});
