import type { Application } from '../../application.ts';
import { BREADCRUMB, LOCK, readElector, recogniseElector } from '../hadoop-elector.ts';
import { en } from './en.ts';
import { zh } from './zh.ts';
import { type HdfsZnode, znodes } from './znodes.ts';

/** One name service of HDFS with automatic failover. Its root is `/hadoop-ha/NAMESERVICE` by default. */
export const hdfs = {
  kind: 'hdfs',
  name: 'HDFS',
  parts: [LOCK, BREADCRUMB],
  traces: { named: [['hadoop-ha']] },
  recognise: (root, names, tree) => recogniseElector('hdfs', root, names, tree),
  read: (root, tree) => readElector('hdfs', 'nameNode', root, tree),
  namedByData: ['nameNode'],
  znodes,
  texts: { en, zh },
} satisfies Application<HdfsZnode>;
