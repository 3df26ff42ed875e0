import { shellWord } from '@vivarium/jute';

/** The commands are defined in BookieShell.java. */
const SHELL = 'bookkeeper shell';

export const LIST_UNDER_REPLICATED = `${SHELL} listunderreplicated -printmissingreplica`;
export const DELETE_LEDGER = `${SHELL} deleteledger -ledgerid LEDGER_ID`;

/** It waits until the bookie's ledgers are copied to others, and only then deletes the cookie. */
export const decommission = (bookie: string): string =>
  `${SHELL} decommissionbookie -bookieid ${shellWord(bookie)}`;
