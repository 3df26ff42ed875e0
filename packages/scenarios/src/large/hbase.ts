import type { DemoActor, Role } from '../demo/program.ts';
import { LargeTree, type TreeNode } from './large-tree.ts';
import { numbers } from './numbered.ts';
import { serviceClient } from './service-client.ts';

const ROOT = '/hbase';
const MASTERS = ['hb-1', 'hb-2'];
const SERVERS = numbers(7, 1).map((n) => `rs-${n}`);
const TABLES = 204;
/** Number of write-ahead logs (WALs) per region server that are waiting to be replicated to the peer cluster. */
const WALS = 143;
const PEER = 'backup';

/** Simulates HBase with 2 masters and 7 region servers. Paths as in ZNodePaths.java of HBase 2. */
export function largeHBase(): DemoActor {
  const tree = new LargeTree(ROOT, nodes);
  const life = { livesMs: 7_200_000, awayMs: 60_000, end: 'either' } as const;
  const masters = MASTERS.map((host): Role => {
    const actor = serviceClient(tree, {
      owns: [],
      standby: [`/backup-masters/${serverName(host, 16_000)}`, masterData(host)],
      role: ['/master', masterData(host)],
      everyMs: 60_000,
      write: (transaction, root) => transaction.setData(`${root}/balancer`, 'PBUF\b\u0001'),
    });
    return { id: host, actor, ...life };
  });
  const servers = SERVERS.map((host): Role => {
    const actor = serviceClient(tree, {
      owns: [[`/rs/${serverName(host, 16_020)}`, 'PBUF']],
      everyMs: 60_000,
      // Simulate replication progress in the region server's oldest WAL.
      write: (transaction, root, count) =>
        transaction.setData(`${root}${walPath(host, 0)}`, `PBUF\b${count}`),
    });
    return { id: host, actor, ...life };
  });
  return { name: 'hbase', roots: [ROOT], isSimulated: true, isLarge: true, roles: [...masters, ...servers] };
}

function* nodes(): Iterable<TreeNode> {
  yield ['/hbaseid', 'PBUF\n$3f1c9a52-7d1e-4d53-9c2a-0b6f5e8d7a10'];
  yield ['/meta-region-server', 'PBUF'];
  for (const name of ['backup-masters', 'balancer', 'draining', 'flush-table-proc', 'master-maintenance'])
    yield [`/${name}`, ''];
  for (const name of ['namespace', 'normalizer', 'online-snapshot', 'rs', 'running', 'splitWAL', 'switch'])
    yield [`/${name}`, ''];
  yield ['/table', ''];
  for (const n of numbers(TABLES)) yield [`/table/shop:t${n}`, 'PBUF\b\u0000'];
  yield ['/replication', ''];
  yield ['/replication/hfile-refs', ''];
  yield ['/replication/peers', ''];
  yield [`/replication/peers/${PEER}`, 'PBUF'];
  yield [`/replication/peers/${PEER}/peer-state`, 'PBUF\b\u0000'];
  yield ['/replication/rs', ''];
  for (const host of SERVERS) {
    yield [`/replication/rs/${serverName(host, 16_020)}`, ''];
    yield [`/replication/rs/${serverName(host, 16_020)}/${PEER}`, ''];
    for (const n of numbers(WALS)) yield [walPath(host, n), 'PBUF\b0'];
  }
}

function serverName(host: string, port: number): string {
  return `${host}.example,${port},1733000000000`;
}

function walPath(host: string, n: number): string {
  const server = serverName(host, 16_020);
  return `/replication/rs/${server}/${PEER}/${encodeURIComponent(server)}.${1_733_000_000_000 + n * 3_600_000}`;
}

/**
 * Encodes HBase's protobuf message `Master` (ZooKeeper.proto). Its field 1 is a `ServerName`, whose field 1 is the
 * host.
 */
function masterData(host: string): string {
  const name = `${host}.example`;
  return `PBUF\n${String.fromCharCode(name.length + 2)}\n${String.fromCharCode(name.length)}${name}`;
}
