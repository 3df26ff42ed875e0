import type { Application } from '../../application.ts';
import { en } from './en.ts';
import { readFlink } from './read.ts';
import { zh } from './zh.ts';
import { type FlinkZnode, znodes } from './znodes.ts';

/** The folder of the submitted jobs in Flink 2 and in Flink 1. */
const PLAN_FOLDERS = ['execution-plans', 'jobgraphs'];

/** Flink with high availability. Its root, such as `/flink/default`, ends in the cluster's id (ZooKeeperUtils.java). */
export const flink = {
  kind: 'flink',
  name: 'Flink',
  parts: [
    ...PLAN_FOLDERS,
    'checkpoint-counter',
    'checkpoints',
    'jobs',
    'leader',
    'leaderlatch',
    'running_job_registry',
  ],
  traces: { named: [['flink']] },
  async recognise(_root, names) {
    if (!PLAN_FOLDERS.some((name) => names.has(name))) return null;
    if (names.has('leader') || names.has('leaderlatch')) return 'certain';
    return names.has('jobs') || names.has('checkpoint-counter') ? 'probable' : null;
  },
  read: readFlink,
  columns: { units: { checkpoint: 'count', checkpointAt: 'time', file: 'text' } },
  namedByData: ['jobManager'],
  znodes,
  texts: { en, zh },
} satisfies Application<FlinkZnode>;
