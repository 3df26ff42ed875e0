import { type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import { LIST_UNDER_REPLICATED } from './commands.ts';
import type { BookkeeperZnode } from './znodes.ts';

const ERASED = 'Bookies then erase the entries, and a later undo does not bring them back.';

const ledger = () => ({
  is: 'the metadata of a ledger, with the bookies that hold it. It is in use however old it is.',
  ifDeleted: `The ledger cannot be opened any more. ${ERASED}`,
});

const bookie = ({ bookie: name }: Names) => ({
  is: `the registration of the bookie ${name}. It exists while the bookie’s session lives.`,
  ifDeleted: 'The bookie counts as failed, and automatic recovery copies its ledgers to others.',
});

const texts: ApplicationMessages<BookkeeperZnode> = {
  process: ['bookie'],
  roles: {
    bookie: { noun: 'bookie', label: 'bookie', impact: 'It counts as failed. Writers choose other bookies.' },
  },
  leaders: { auditor: 'auditor' },
  columns: { mode: 'Mode' },
  advice: {
    gone: () => ({
      consequence: 'No ledger can be read or written.',
      fix: 'The bookies should run. The log of a stopped one names the reason, such as a cookie that does not match.',
    }),
    noLeader: () => ({
      consequence: 'The ledgers of a failed bookie are not copied to others.',
      fix: 'The recovery should run, either by itself or in bookies with autoRecoveryDaemonEnabled=true. List the ledgers that wait for it:',
      copy: LIST_UNDER_REPLICATED,
    }),
    backlog: ({ backlog: { waiting, cells } }) => ({
      text: `${plural(waiting ?? 0, 'ledger is', 'ledgers are')} under-replicated`,
      consequence: 'If another bookie fails, entries can be lost.',
      fix: `${cells?.bookies ?? 'The bookies that are gone'} should run. Recovery can only replace a lost bookie by a writable one that does not hold the ledger yet, so you may have to add one. List the ledgers:`,
      copy: LIST_UNDER_REPLICATED,
    }),
    failoverOff: () => ({
      text: 'automatic recovery is switched off',
      consequence: 'The ledgers of a failed bookie are not copied to others.',
      fix: 'Switch it on when the maintenance is over. List the ledgers that wait for it:',
      copy: LIST_UNDER_REPLICATED,
    }),
  },
  znodes: {
    ledgers: () => ({
      is: 'the metadata of all ledgers and bookies.',
      ifDeleted: 'All ledgers are lost, and the bookies refuse to start with their data.',
    }),
    readOnlyBookie: bookie,
    readOnlyBookies: () => ({
      is: 'the list of bookies that accept no writes.',
      ifDeleted: 'These bookies count as failed, and automatic recovery copies their ledgers to others.',
    }),
    bookie,
    cookie: ({ bookie: name }) => ({
      is: `the identity and the directories of the bookie ${name}.`,
      ifDeleted: 'The bookie refuses to start with its data.',
      ifChanged: 'The bookie refuses to start unless this matches the cookies on its disks.',
    }),
    instance: () => ({
      is: 'the id of the cluster, which is part of every cookie.',
      ifDeleted: 'The cookies do not match any more, and the bookies refuse to start.',
    }),
    layout: () => ({
      is: 'the name of the layout in which ledgers are stored here.',
      ifDeleted: 'A process with other settings can choose another layout, in which it finds no ledger.',
    }),
    ids: () => ({
      is: 'the counter for the ids of ledgers. It is in use although it is empty.',
      ifDeleted: 'Ids are given out again, and collide with those of older ledgers.',
    }),
    recoveryOff: () => ({
      is: 'the switch that turns automatic recovery off.',
      ifDeleted: 'Recovery starts, and copies the ledgers of all bookies that are down.',
    }),
    underReplicated: () => ({
      is: 'marks of ledgers that lack a copy. Written by the auditor.',
      ifDeleted: 'These ledgers are not repaired until the auditor finds them again.',
    }),
    recovery: () => ({
      is: 'the state of automatic recovery: its election, locks and settings.',
      ifDeleted: 'Recovery can stop until its processes are restarted.',
    }),
    flatLedger: ledger,
    ledger,
    longLedger: ledger,
    folder: () => ({
      is: 'a folder of ledgers. Up to 10,000 old ones in a folder are normal.',
      ifDeleted: `These ledgers cannot be opened any more. ${ERASED}`,
    }),
  },
  oldTree:
    'An older tree lacks the ledgers created since, and bookies delete the data of ledgers that it does not list. Stop all bookies first, and keep a copy of their disks.',
};

export const en = {
  texts,
  writable: 'writable',
  readOnly: 'read-only',
  noWritable: (readOnly: number): FindingText => ({
    text: 'no bookie accepts writes',
    evidence:
      readOnly === 0
        ? 'No bookie is registered.'
        : `${plural(readOnly, 'bookie is', 'bookies are')} read-only.`,
    source: 'children of the znode available',
    consequence: 'No ledger can be created or written.',
    fix: 'The bookies that are gone should run. A bookie becomes read-only when its disks are nearly full, so enlarge them or add a bookie.',
  }),
  bookieDown: (name: string, isRecovered: boolean): FindingText => ({
    text: `the bookie ${name} is down`,
    evidence: `It has a cookie, but is not registered.${isRecovered ? ' No ledger is marked as under-replicated.' : ''}`,
    source: 'children of the znodes cookies and available',
    consequence: isRecovered
      ? 'The cluster has one bookie less for new ledgers and for recovery.'
      : 'Its ledgers may lack a copy, and automatic recovery is not known to replace it.',
    fix: `${name} should run. If it is gone for good, keep its disks while any ledger lacks a copy. List those ledgers:`,
  }),
};
