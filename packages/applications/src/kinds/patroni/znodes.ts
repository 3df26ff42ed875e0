import type { ZnodeKind } from '../../application.ts';
import { patronictl } from './commands.ts';

export const ZNODES = {
  root: { path: '', risk: 'harmful', command: ({ root = '/' }) => patronictl('remove', root) },
  leader: { path: 'leader', risk: 'harmful' },
  members: { path: 'members', risk: 'rebuilt' },
  member: { path: 'members/:member', risk: 'rebuilt' },
  initialize: { path: 'initialize', risk: 'harmful' },
  config: { path: 'config', risk: 'harmful' },
  sync: { path: 'sync', risk: 'harmful' },
  status: { path: 'status', risk: 'harmful' },
  failover: { path: 'failover', risk: 'harmful' },
  history: { path: 'history', risk: 'rebuilt' },
} satisfies Record<string, ZnodeKind>;

export type PatroniZnode = keyof typeof ZNODES;
