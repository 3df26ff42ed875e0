import { shellWord } from '@vivarium/jute';
import type { Names, ZnodeKind } from '../../application.ts';

const cancel = ({ job = '' }: Names) => `bin/flink cancel ${shellWord(job)}`;

export const znodes = {
  plan: { path: 'execution-plans/:job/**', risk: 'harmful', command: cancel },
  graph: { path: 'jobgraphs/:job/**', risk: 'harmful', command: cancel },
  counter: { path: 'jobs/:job/checkpoint_id_counter', risk: 'harmful' },
  oldCounter: { path: 'checkpoint-counter/:job', risk: 'harmful' },
  checkpoints: { path: 'jobs/:job/**', risk: 'harmful' },
  oldCheckpoints: { path: 'checkpoints/:job/**', risk: 'harmful' },
  latch: { path: 'leader/latch/**', risk: 'harmful' },
  oldLatch: { path: 'leaderlatch/**', risk: 'harmful' },
  leader: { path: 'leader/**', risk: 'harmful' },
  root: { path: '', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type FlinkZnode = keyof typeof znodes;
