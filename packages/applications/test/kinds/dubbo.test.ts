import { expect, it } from 'vitest';
import { discovery, dubbo } from '../../src/index.ts';
import { modelOf, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { certaintyOf, findingsOf } from './findings-of.ts';

const ORDERS = 'shop.DubboApp$Orders';
const findings = (tree: RecordedTree, root = '/dubbo') => findingsOf(dubbo, tree, root);
const statuses = async (tree: RecordedTree) => statusesOf(await modelOf(dubbo, tree, '/dubbo'));

/** Creates the interface S with providers and consumers that have these parameters. */
function registry(providers: readonly string[], consumers: readonly string[]): RecordedTree {
  const tree = new RecordedTree({ '/dubbo/S/configurators': {}, '/dubbo/S/providers': {} });
  for (const [at, query] of providers.entries())
    tree.add(
      `/dubbo/S/providers/${encodeURIComponent(`dubbo://p${at}:20880/S?application=shop&${query}`)}`,
      query.includes('dynamic=false') ? {} : { session: `${at + 1}` },
    );
  for (const [at, query] of consumers.entries())
    tree.add(`/dubbo/S/consumers/${encodeURIComponent(`consumer://c${at}/S?application=web&${query}`)}`, {
      session: `${at + 100}`,
    });
  return tree;
}

it.each(['/dubbo', '/dubbo2'])('recognises Dubbo at %s with one provider and one consumer', async (root) => {
  const tree = RecordedTree.read('dubbo');
  expect(await certaintyOf(dubbo, tree, root)).toBe('certain');
  expect(await modelOf(dubbo, tree, root)).toMatchObject({
    facts: { kind: 'dubbo', services: 1, providers: 1, consumers: 1, isPartial: false },
    processes: expect.arrayContaining([
      expect.objectContaining({ role: 'provider', clientName: 'order-service' }),
      expect.objectContaining({ role: 'consumer', clientName: 'shop-web' }),
    ]),
  });
  expect(await findings(tree, root)).toEqual([]);
});

it.each(['dubbo', 'dubbo-application-level'])(
  'takes both registrations of %s as one application',
  async (name) => {
    const tree = RecordedTree.exported(name, '/prod');
    const model = await modelOf(dubbo, tree, '/prod/dubbo');
    expect(model.facts).toMatchObject({ services: 1, providers: 1, consumers: 1 });
    expect(statusesOf(model)).toEqual({ [`${ORDERS} 1.0.0`]: 'ok' });
    expect(model.processes?.find(({ role }) => role === 'provider')?.sessions).toHaveLength(
      name === 'dubbo' ? 2 : 1,
    );
    expect(await findings(tree, '/prod/dubbo')).toEqual([]);
    for (const kind of [dubbo, discovery]) expect(await certaintyOf(kind, tree, '/prod/services')).toBeNull();
  },
);

it('recognises the instances of Dubbo 3 without interfaces, in a group or in /services alone', async () => {
  const grouped = RecordedTree.read('dubbo').delete('/dubbo/Dub%24OrderService');
  for (const [tree, root] of [
    [grouped, '/dubbo'],
    [RecordedTree.exported('dubbo').delete('/dubbo'), '/services'],
  ] as const) {
    expect(await certaintyOf(dubbo, tree, root)).toBe('certain');
    expect((await modelOf(dubbo, tree, root)).facts).toMatchObject({
      services: 1,
      providers: 1,
      consumers: null,
    });
    expect(await findings(tree, root)).toEqual([]);
  }
});

it('names both versions if a consumer asks for one that nobody offers', async () => {
  expect(await findings(RecordedTree.exported('dubbo-version-mismatch'))).toEqual([
    expect.stringMatching(
      /^now .*request 1\.0\.0, but only 2\.0\.0 is available.*set version="2\.0\.0" on the reference in shop-consumer/,
    ),
  ]);
});

it('ignores the description of an earlier version if the provider registers only as an application', async () => {
  const tree = RecordedTree.exported('dubbo-version-mismatch').delete(
    '/dubbo/shop.DubboApp%24Orders/providers',
  );
  expect(await statuses(tree)).toEqual({ [`${ORDERS} 1.0.0`]: 'noProvider', [`${ORDERS} 2.0.0`]: 'idle' });
});

it('names the providing application if its mapping is missing', async () => {
  const tree = RecordedTree.exported('dubbo-mapping-missing');
  const expected = [expect.stringMatching(/^now .*shop-provider.*has not written the mapping/)];
  expect(await findings(tree)).toEqual(expected);
  const described = RecordedTree.exported('dubbo-application-level').delete('/dubbo/mapping');
  expect(await findings(described)).toEqual(expected);
});

it('reports a consumer whose only instance has left', async () => {
  const tree = RecordedTree.exported('dubbo-application-level').delete('/services');
  expect(await findings(tree)).toEqual([expect.stringContaining(`a provider of ${ORDERS} 1.0.0`)]);
});

it.each([
  `/dubbo/mapping/${ORDERS}`,
  '/services/shop-provider/app-host:26300',
  '/services',
  '/dubbo/metadata/shop.DubboApp%24Orders',
])('calls a service unknown if %s cannot be read', async (path) => {
  expect(Object.values(await statuses(RecordedTree.exported('dubbo-application-level').hide(path)))).toEqual([
    'unknown',
  ]);
});

it.each([
  ['version=1', 'version=*', 0],
  ['group=b', 'group=a,b', 0],
  ['group=b', 'group=*', 0],
  ['default.version=1', 'version=1', 0],
  ['group=b', 'group=a,c', 1],
  ['group=b', '', 1],
  ['version=1', 'version=1,2', 1],
  ['enabled=false', '', 1],
  ['disabled=true', '', 1],
])('finds for a provider with "%s" and a consumer with "%s" %i problems', async (offer, wish, problems) => {
  expect(await findings(registry([offer], [wish]))).toHaveLength(problems);
});

it('says that a persistent provider may be dead, and not that it is missing', async () => {
  expect(await findings(registry(['version=1&dynamic=false'], ['version=1']))).toEqual([
    expect.stringMatching(/^soon .*registered persistently and may be dead.*p0:20880/),
  ]);
});

it('serves a consumer of any version while one version works', async () => {
  expect(await statuses(registry(['version=1&disabled=true', 'version=2'], ['version=*']))).toEqual({
    'S 1': 'idle',
    'S 2': 'ok',
  });
});

it('applies the rules that disable a provider', async () => {
  const override = `/dubbo/S/configurators/${encodeURIComponent('override://p0:20880/S?disabled=true')}`;
  const text =
    'scope: service\nconfigs:\n- side: provider\n  addresses: ["p1:20880"]\n  parameters: { disabled: true }';
  const tree = registry(['', ''], ['']).add(override);
  expect(await findings(tree)).toEqual([]);
  expect(await findings(tree.add('/dubbo/config/dubbo/S::.configurators', { text }))).toEqual([
    expect.stringContaining('one enabled provider. Check Dubbo Admin and the configuration of p0:20880'),
  ]);
});

it.each([
  [true, 'enabled: false', true],
  [true, 'type: general, enabled: false', true],
  [false, 'enabled: true', false],
  [true, 'type: weight, enabled: false', false],
  [false, 'type: weight, enabled: true', true],
])('follows Dubbo for a rule with enabled: %s and an item with %s', async (isEnabled, keys, isApplied) => {
  const text = `enabled: ${isEnabled}\nconfigs:\n- { ${keys}, side: provider, parameters: { disabled: true } }`;
  const tree = registry([''], ['']).add('/dubbo/config/dubbo/S::.configurators', { text });
  expect(await findings(tree)).toHaveLength(isApplied ? 1 : 0);
});

it('recognises Dubbo with 2,000 interfaces, of which the first are retired', async () => {
  const tree = new RecordedTree({ '/dubbo/a1': {}, '/dubbo/a2': {}, '/dubbo/a3': {} });
  const url = encodeURIComponent('dubbo://10.0.0.1:20880/S');
  for (let at = 0; at < 2_000; at += 1)
    tree
      .add(`/dubbo/com.acme.S${at}/configurators`)
      .add(`/dubbo/com.acme.S${at}/providers/${url}`, { session: '1' });
  expect(await certaintyOf(dubbo, tree, '/dubbo')).toBe('certain');
  expect((await modelOf(dubbo, tree, '/dubbo')).facts).toMatchObject({ services: 2_000, providers: 1 });
});
