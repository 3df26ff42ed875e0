import { shellWord } from '@vivarium/jute';
import type { ZnodeKind } from '../../application.ts';

/** Returns a topology's name from its id, which Nimbus forms as `NAME-COUNTER-SECONDS`. */
export const topologyName = (id: string): string => id.replace(/-\d+-\d+$/, '');

export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  topology: {
    path: 'storms/:id',
    risk: 'harmful',
    command: ({ id = '' }) => `storm kill ${shellWord(topologyName(id))}`,
  },
  assignment: { path: 'assignments/:id', risk: 'harmful' },
  supervisor: { path: 'supervisors/:id', risk: 'rebuilt' },
  nimbus: { path: 'nimbuses/:host', risk: 'harmful' },
  election: { path: 'leader-lock/**', risk: 'harmful' },
  blobs: { path: 'blobstore*/**', risk: 'harmful' },
  heartbeats: { path: 'workerbeats/:id/**', risk: 'harmful' },
  error: { path: 'errors/:id/:component/e*', risk: 'safe' },
  credentials: { path: 'credentials/:id', risk: 'harmful', secret: '/**/storm*/credentials/*' },
  keys: { path: 'secretkeys/**', risk: 'harmful', secret: '/**/secretkeys/*/*' },
} satisfies Record<string, ZnodeKind>;

export type StormZnode = keyof typeof ZNODES;
