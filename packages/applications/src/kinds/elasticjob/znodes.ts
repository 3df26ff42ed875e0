import type { ZnodeKind } from '../../application.ts';

export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  job: { path: ':job', risk: 'harmful' },
  config: { path: ':job/config', risk: 'harmful' },
  instances: { path: ':job/instances/**', risk: 'harmful' },
  server: { path: ':job/servers/:server', risk: 'harmful' },
  leader: { path: ':job/leader/election/instance', risk: 'rebuilt' },
  sharding: { path: ':job/sharding/**', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type ElasticJobZnode = keyof typeof ZNODES;
