import { formatConnectString, parseConnectString } from '@vivarium/client';
import { expect, it } from 'vitest';
import { readPasted } from '../../src/connections/pasted-text.ts';

const BOTH = 'zk1:2181,zk2:2181';
const DISCOVERY = ';serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2';

const ADDRESSES = [
  [BOTH, BOTH],
  ['zookeeper://zk1:2181?backup=zk2:2181', BOTH],
  ['zookeeper://zk1:2181,zookeeper://zk2:2181', BOTH],
  [`jdbc:hive2://${BOTH}/default${DISCOVERY}`, BOTH],
  [`${BOTH}/${DISCOVERY}`, BOTH],
  [`zk:${BOTH}/pulsar`, `${BOTH}/pulsar`],
  ['zk:2181,zk2:2181', 'zk:2181,zk2:2181'],
  ['zk+null://zk1:2181;zk2:2181/ledgers', `${BOTH}/ledgers`],
  ...[',', '，', ';', '、', ', '].map((sign) => [`zk1:2181/kafka${sign}zk2:2181/kafka`, `${BOTH}/kafka`]),
] as const;

async function expectRead(text: string, meant: string): Promise<void> {
  expect(formatConnectString(parseConnectString(text)), text).toBe(meant);
  expect(await readPasted(text, false), text).toMatchObject({ connect: meant });
}

it.each([
  'ADDRESS',
  '“ADDRESS”',
  '`ADDRESS`',
  '“ADDRESS”。',
  'export ZK_HOST="ADDRESS" # prod',
  '  address: ADDRESS',
  'connect-string: "ADDRESS" # test',
  '"zkHost": "ADDRESS",',
  'high-availability.zookeeper.quorum: ADDRESS',
  'metadataStoreUrl=ADDRESS',
  'export ZK_HOST="ADDRESS"',
])('the Connect form and --connect find the same servers in %s', async (line) => {
  for (const [address = '', meant = ''] of ADDRESSES)
    await expectRead(line.replace('ADDRESS', address), meant);
});

it.each([
  ['zookeeper：//zk1：2181', 'zk1:2181'],
  ['zk1/kafka,zk2/kafka', `${BOTH}/kafka`],
  ['zk1/a/b\nzk2/a/b', `${BOTH}/a/b`],
  ['zk1/kafka,zk2/kafka/', `${BOTH}/kafka`],
  ['zk1/a,b/c', 'zk1:2181/a,b/c'],
  ['zookeeper.connect=zk1\\:2181,zk2\\:2181/kafka', `${BOTH}/kafka`],
])('the Connect form and --connect read %j as %s', expectRead);

it.each([
  ['zookeeper://zk1:2181|zookeeper://zk2:2181', 'multiple Dubbo registries'],
  ['jdbc:hive2://hive1:10000/default', 'jdbc:hive2:// is not a ZooKeeper address'],
  ['address: nacos://nacos1:8848', 'nacos:// is not a ZooKeeper address'],
  ['`zk1`,`zk2`', 'quotation mark'],
  ['our registry is zookeeper://zk1:2181', 'unexpected text before the address'],
])('the Connect form names the real fault of %s', async (text, cause) => {
  expect(await readPasted(text, false)).toContain(cause);
});
