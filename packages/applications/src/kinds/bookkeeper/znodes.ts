import type { ZnodeKind } from '../../application.ts';
import { DELETE_LEDGER, decommission } from './commands.ts';

const LEDGER = { risk: 'harmful', command: () => DELETE_LEDGER } as const;

export const ZNODES = {
  ledgers: { path: '', risk: 'harmful' },
  readOnlyBookie: { path: 'available/readonly/:bookie', risk: 'harmful' },
  readOnlyBookies: { path: 'available/readonly', risk: 'harmful' },
  bookie: { path: 'available/:bookie', risk: 'harmful' },
  cookie: { path: 'cookies/:bookie', risk: 'harmful', command: ({ bookie = '' }) => decommission(bookie) },
  instance: { path: 'INSTANCEID', risk: 'harmful' },
  layout: { path: 'LAYOUT', risk: 'harmful' },
  ids: { path: 'idgen*/**', risk: 'harmful' },
  recoveryOff: { path: 'underreplication/disable', risk: 'harmful' },
  underReplicated: { path: 'underreplication/ledgers/**', risk: 'harmful' },
  recovery: { path: 'underreplication/**', risk: 'harmful' },
  // The flat, the hierarchical and the long hierarchical layout.
  flatLedger: { path: 'L*', ...LEDGER },
  ledger: { path: '*/*/L*', ...LEDGER },
  longLedger: { path: '*/*/*/*/L*', ...LEDGER },
  folder: { path: '0*/**', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type BookkeeperZnode = keyof typeof ZNODES;
