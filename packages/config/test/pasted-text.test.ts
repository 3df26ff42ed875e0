// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the samples contain Spring's placeholders
import { describe, expect, it } from 'vitest';
import { readPastedConnection } from '../src/index.ts';

const AS_PASTED: ((text: string) => string)[] = [
  (text) => text,
  (text) => `\ufeff\r\n${text.replaceAll('\n', '\r\n\r\n')}`,
  (text) => `\`\`\`yaml\n${text}\n\`\`\``,
  (text) => text.replace(/^/gm, '    '),
];

async function expectRead(text: string, expected: object): Promise<void> {
  for (const paste of AS_PASTED)
    expect(await readPastedConnection(paste(text), false)).toMatchObject(expected);
}

describe('a pasted wildcard address', () => {
  it.each(['0.0.0.0', '[::]'].flatMap((host) => [1, 2, 3].map((own) => [host, own] as const)))(
    '%s in server.%i is left out, and its host is asked for',
    async (wildcard, own) => {
      const lines = [1, 2, 3].map((sid) => `server.${sid}=${sid === own ? wildcard : `zk${sid}`}:2888:3888`);
      await expectRead(['clientPort=2181', ...lines].join('\n'), {
        connect: [1, 2, 3].flatMap((sid) => (sid === own ? [] : [`zk${sid}:2181`])).join(','),
        skipped: [{ key: `server.${own}`, why: 'noHost' }],
      });
    },
  );

  it('is also what a port alone means', () =>
    expectRead('clientPort=2181\ndataDir=/data', { connect: null, skipped: [{ why: 'noHost' }] }));
});

describe('a pasted file of Dubbo or Spring', () => {
  it.each([
    ['dubbo:\n  registry:\n    address: zookeeper://zk1:2181', 'zookeeper://zk1:2181'],
    ['dubbo.registry.address: zookeeper://zk1:2181?backup=zk2:2181', 'zookeeper://zk1:2181?backup=zk2:2181'],
    ['dubbo:\n  registry:\n    protocol: zookeeper\n    address: zk1\n    port: 2182', 'zk1:2182'],
    ['dubbo.registry.address=zookeeper://zk1\ndubbo.registry.port=2182', 'zookeeper://zk1:2182'],
    ['zk: zk1\ndubbo:\n  registry:\n    address: zookeeper://${zk}:2181', 'zookeeper://zk1:2181'],
    [
      'spring:\n  application:\n    name: a\n  cloud:\n    zookeeper:\n      connect-string: zk1:2181',
      'zk1:2181',
    ],
    ['spring.cloud.zookeeper:\n  connectString: zk1:2181,zk2:2181', 'zk1:2181,zk2:2181'],
    [
      '<beans><dubbo:registry address="zookeeper://zk1:2181?a=1&amp;b=2"/></beans>',
      'zookeeper://zk1:2181?a=1&b=2',
    ],
    ['dubbo:\n  registry:\n    protocol: nacos\n    address: nacos:8848', null],
  ])('%j gives %s', (text, connect) => expectRead(text, { connect }));

  it('gives the login of the ZooKeeper registry, and of no other', () =>
    expectRead(
      'dubbo:\n  registries:\n    a: { address: "zookeeper://zk1:2181", username: ann, password: 012 }\n    b: { address: "nacos://n:8848", username: bob, password: x }',
      { connect: 'zookeeper://zk1:2181', digest: 'ann:012' },
    ));

  it('is not seen in a file of ClickHouse that has a user named spring', async () => {
    const text = 'clickhouse:\n  zookeeper:\n    node: { host: zk1, port: 2181 }\n  users:\n    spring: {}';
    expect((await readPastedConnection(text, false)).connect).toBe('zk1:2181');
  });

  it('takes the default of a variable for the address, and names it', () =>
    expectRead('dubbo:\n  registry:\n    address: zookeeper://${ZK:127.0.0.1}:2181', {
      connect: 'zookeeper://127.0.0.1:2181',
      steps: [{ kind: 'default', name: 'ZK' }],
    }));

  it.each([
    'dubbo.registry.address: zookeeper://test:2181\n---\ndubbo.registry.address: zookeeper://prod:2181',
    'dubbo.registries.a.address=zookeeper://test:2181\ndubbo.registries.b.address=zookeeper://prod:2181',
    'dubbo.registry.address=zookeeper://test:2181|zookeeper://prod:2181',
    'dubbo.registry.address=zookeeper://test:2181\n#---\ndubbo.registry.address=zookeeper://prod:2181',
  ])('is questioned if it names two ensembles: %j', async (text) => {
    await expect(readPastedConnection(text, false)).rejects.toThrow('different ZooKeeper addresses');
  });
});

describe.each<[string, (addresses: string[]) => string]>([
  ['Dubbo YAML', (all) => all.map((each) => `dubbo.registry.address: ${each}`).join('\n---\n')],
  [
    'Spring YAML',
    (all) =>
      [
        'spring.application.name: a',
        ...all.map((each) => `spring.cloud.zookeeper.connect-string: ${each}`),
      ].join('\n---\n'),
  ],
  [
    'properties',
    (all) => all.map((each) => `spring.cloud.zookeeper.connect-string=${each}`).join('\n#---\n'),
  ],
  [
    'XML',
    (all) =>
      `<beans>${all.map((each, at) => `<beans profile="p${at}"><dubbo:registry address="${each}"/></beans>`).join('')}</beans>`,
  ],
])('two pasted profiles in %s', (_, fileOf) => {
  const addresses = ['test:2181', 'prod:2181', '${ZK}', '${ZK_HOST}:2181'];

  it.each(addresses.flatMap((one) => addresses.map((other) => [one, other] as const)))(
    'give an address only if it is certain: %s and %s',
    async (one, other) => {
      const read = readPastedConnection(fileOf([one, other]), false);
      if (one !== other) return expect(read).rejects.toThrow('different ZooKeeper addresses');
      const { connect, skipped } = await read;
      expect([connect, skipped[0]?.why]).toEqual(one.includes('$') ? [null, 'variable'] : [one, undefined]);
    },
  );
});

it('reads a pasted address whose variable only a profile defines', async () => {
  const { connect } = await readPastedConnection('dubbo.registry.address: ${at}\n---\nat: zk1:2181', false);
  expect(connect).toBe('zk1:2181');
});

describe('pasted lines of a Compose file', () => {
  const forms = ['K: V', 'K: "V"', "K: 'V' # note", '- K=V', '- "K=V"', "- 'K=V' # note"];
  const service = 'zookeeper:\n  image: zookeeper:3.9\n  ports:\n    - "2181:2181"\n  environment:\n    ';

  it.each([
    ['KAFKA_ZOOKEEPER_CONNECT', 'zk1:2181/kafka', 'zk1:2181/kafka'],
    ['KAFKA_CFG_ZOOKEEPER_CONNECT', 'zk1:2181,zk2:2181', 'zk1:2181,zk2:2181'],
    ['ZK_HOST', 'zk1:2181/solr', 'zk1:2181/solr'],
    ['DUBBO_REGISTRY_ADDRESS', 'zookeeper://zk1:2181', 'zookeeper://zk1:2181'],
    ['ZOO_SERVERS', 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2182', 'zk1:2181,zk2:2182'],
    ['ZOO_SERVERS', 'zk1:2888:3888;zk2:2888:3888;zk3:2888:3888', 'zk1:2181,zk2:2181,zk3:2181'],
    ['ZOO_SERVERS', 'zk1:2888:3888::1; zk2:2888:3888:observer::5;', 'zk1:2181,zk2:2181'],
    ['ZOO_SERVERS', 'server.1=zk1:2888:3888;zk1:2182 server.2=zk2:2888:3888;2183', 'zk1:2182,zk2:2183'],
    ['ZOO_SERVERS', 'zk1:2888:3888,zk2:2888:3888', 'zk1:2181,zk2:2181'],
    ['ZOOKEEPER_SERVERS', 'zk1:2888:3888;zk2:2888:3888', 'zk1:2181,zk2:2181'],
  ])('give the servers of %s=%s, alone and in a service', async (name, value, connect) => {
    for (const form of forms) {
      const line = form.replace('V', value).replace('K', name);
      for (const text of [line, service + line]) await expectRead(text, { connect, skipped: [] });
    }
  });
});
