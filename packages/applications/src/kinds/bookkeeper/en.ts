import { type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import { LIST_UNDER_REPLICATED } from './commands.ts';
import type { BookkeeperZnode } from './znodes.ts';

const ERASED = 'Bookies then erase the entries, and undoing the deletion does not bring them back.';

const ledger = () => ({
  is: 'a ledger’s metadata, including the bookies that store it. It is in use regardless of its age.',
  ifDeleted: `The ledger can no longer be opened. ${ERASED}`,
});

const bookie = ({ bookie: name }: Names) => ({
  is: `the registration for bookie ${name}. It exists as long as the bookie’s session is alive.`,
  ifDeleted: 'The bookie is considered failed, and AutoRecovery copies its ledgers to other bookies.',
});

const texts: ApplicationMessages<BookkeeperZnode> = {
  process: ['bookie'],
  roles: {
    bookie: {
      noun: 'bookie',
      label: 'bookie',
      impact: 'It will be considered failed, and writers will choose other bookies.',
    },
  },
  leaders: { auditor: 'auditor' },
  columns: { mode: 'Mode' },
  advice: {
    gone: () => ({
      consequence: 'Ledgers cannot be read or written.',
      fix: 'Check that the bookies are running. If one has stopped, check its log for the cause, such as a cookie mismatch.',
    }),
    noLeader: () => ({
      consequence: 'Ledgers from a failed bookie will not be copied to other bookies.',
      fix: 'Check that AutoRecovery is running, either as a separate process or in bookies with autoRecoveryDaemonEnabled=true. List the ledgers awaiting recovery:',
      copy: LIST_UNDER_REPLICATED,
    }),
    backlog: ({ backlog: { waiting, cells } }) => ({
      text: `${plural(waiting ?? 0, 'ledger is', 'ledgers are')} under-replicated`,
      consequence: 'If another bookie fails, entries may be lost.',
      fix: `Check that the missing bookies${cells?.bookies == null ? '' : ` (${cells.bookies})`} are running. Recovery can replace a lost bookie only with a writable one that does not already store the ledger, so you may need to add a bookie. List the ledgers:`,
      copy: LIST_UNDER_REPLICATED,
    }),
    failoverOff: () => ({
      text: 'AutoRecovery is disabled',
      consequence: 'Ledgers from a failed bookie will not be copied to other bookies.',
      fix: 'Enable AutoRecovery again when maintenance is complete. List the ledgers awaiting recovery:',
      copy: LIST_UNDER_REPLICATED,
    }),
  },
  znodes: {
    ledgers: () => ({
      is: 'the metadata for all ledgers and bookies.',
      ifDeleted: 'All ledgers are lost, and bookies fail to start with their existing data.',
    }),
    readOnlyBookie: bookie,
    readOnlyBookies: () => ({
      is: 'the list of read-only bookies.',
      ifDeleted:
        'These bookies are considered failed, and AutoRecovery copies their ledgers to other bookies.',
    }),
    bookie,
    cookie: ({ bookie: name }) => ({
      is: `the identity and directories of bookie ${name}.`,
      ifDeleted: 'The bookie fails to start with its existing data.',
      ifChanged: 'The bookie fails to start unless this value matches the cookies on its disks.',
    }),
    instance: () => ({
      is: 'the cluster ID, which is part of every cookie.',
      ifDeleted: 'The cookies no longer match, and the bookies fail to start.',
    }),
    layout: () => ({
      is: 'the name of the ledger storage layout.',
      ifDeleted: 'A process with different settings may choose another layout and then find no ledgers.',
    }),
    ids: () => ({
      is: 'the ledger ID counter. It is in use even though it is empty.',
      ifDeleted: 'IDs are reused and collide with those of older ledgers.',
    }),
    recoveryOff: () => ({
      is: 'the flag that disables AutoRecovery.',
      ifDeleted: 'Recovery starts and copies the ledgers of all bookies that are down.',
    }),
    underReplicated: () => ({
      is: 'markers for under-replicated ledgers. Written by the auditor.',
      ifDeleted: 'These ledgers are not repaired until the auditor finds them again.',
    }),
    recovery: () => ({
      is: 'the AutoRecovery state: its election, locks, and settings.',
      ifDeleted: 'Recovery may stop until the AutoRecovery processes are restarted.',
    }),
    flatLedger: ledger,
    ledger,
    longLedger: ledger,
    folder: () => ({
      is: 'a parent znode for ledgers. It is normal for this znode to contain up to 10,000 old ledgers.',
      ifDeleted: `These ledgers can no longer be opened. ${ERASED}`,
    }),
  },
  oldTree:
    'An older tree is missing any ledgers that were created later, and bookies delete the data of ledgers that are not in the tree. Stop all bookies first, and keep a copy of their disks.',
};

export const en = {
  texts,
  writable: 'writable',
  readOnly: 'read-only',
  noWritable: (readOnly: number): FindingText => ({
    text: 'no bookies are writable',
    evidence:
      readOnly === 0
        ? 'No bookies are registered.'
        : `${plural(readOnly, 'bookie is', 'bookies are')} read-only.`,
    source: 'children of the "available" znode',
    consequence: 'Ledgers cannot be created or written.',
    fix: 'Check that any missing bookies are running. A bookie becomes read-only when its disks are nearly full; in that case, expand the disks or add a bookie.',
  }),
  bookieDown: (name: string, isRecovered: boolean): FindingText => ({
    text: `bookie ${name} is down`,
    evidence: `It has a cookie but is not registered.${isRecovered ? ' No ledgers are marked as under-replicated.' : ''}`,
    source: 'children of the "cookies" and "available" znodes',
    consequence: isRecovered
      ? 'The cluster has one fewer bookie for new ledgers and recovery.'
      : 'Its ledgers may be under-replicated, and Vivarium cannot confirm that AutoRecovery is repairing them.',
    fix: `Check that ${name} is running. If it is permanently out of service, keep its disks until no ledgers are under-replicated. List those ledgers:`,
  }),
};
