import type { Application } from '../../application.ts';
import { en } from './en.ts';
import { readLedgerStore } from './read.ts';
import { zh } from './zh.ts';
import { type BookkeeperZnode, ZNODES } from './znodes.ts';

/** BookKeeper, usually at `/ledgers`. BookKeeperConstants.java defines the names. */
export const bookkeeper = {
  kind: 'bookkeeper',
  name: 'BookKeeper',
  parts: ['INSTANCEID', 'LAYOUT', 'available', 'cookies', 'idgen', 'underreplication'],
  traces: { marks: [['INSTANCEID', 'LAYOUT']] },
  async recognise(_, names) {
    if (!names.has('available') || !names.has('LAYOUT')) return null;
    return names.has('cookies') ? 'certain' : 'probable';
  },
  read: readLedgerStore,
  columns: { processes: { mode: 'text' } },
  znodes: ZNODES,
  texts: { en: en.texts, zh: zh.texts },
} satisfies Application<BookkeeperZnode>;
