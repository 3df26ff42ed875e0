import type { Application } from '../../application.ts';
import { en } from './en.ts';
import { readHBase } from './read.ts';
import { zh } from './zh.ts';
import { type HBaseZnode, znodes } from './znodes.ts';

/** HBase 1 and 2. Its paths are defined in ZNodePaths.java, and its values in ZooKeeper.proto. */
export const hbase = {
  kind: 'hbase',
  name: 'HBase',
  parts: [
    'backup-masters',
    'balancer',
    'draining',
    'flush-table-proc',
    'hbaseid',
    'master',
    'master-maintenance',
    'meta-region-server',
    'namespace',
    'online-snapshot',
    'recovering-regions',
    'region-in-transition',
    'replication',
    'rs',
    'running',
    'splitWAL',
    'switch',
    'table',
    'table-lock',
    'tokenauth',
  ],
  traces: { marks: [['rs', 'splitWAL']] },
  async recognise(_root, names) {
    const isOwn = names.has('hbaseid') || (names.has('splitWAL') && names.has('backup-masters'));
    return isOwn && names.has('rs') ? 'certain' : null;
  },
  read: readHBase,
  columns: { processes: { version: 'text' } },
  namedByData: ['master'],
  znodes,
  texts: { en, zh },
} satisfies Application<HBaseZnode>;
