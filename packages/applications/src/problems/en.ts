import { count } from '@vivarium/base';
import type { Noun } from '../application.ts';

const plural = ([one, other = `${one}s`]: Noun): string => other;
const counted = (n: number, noun: Noun): string => `${count(n)} ${n === 1 ? noun[0] : plural(noun)}`;
const has = (n: number): string => (n === 1 ? 'has' : 'have');
const is = (n: number): string => (n === 1 ? 'is' : 'are');
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** The texts that all applications share. Each supplies its nouns. */
export const en = {
  unit: ['unit'] as Noun,
  copy: ['copy', 'copies'] as Noun,
  title: (noun: Noun) => capital(plural(noun)),
  heading: (noun: Noun) => capital(noun[0]),
  list: (names: readonly string[], more: string | null) =>
    more === null ? names.join(', ') : `${names.join(', ')} and ${more} more`,
  sentences: (all: readonly string[]) => all.join(' '),
  about: (label: string, text: string) => `${label}: ${text}`,
  source: (root: string) => `znodes below ${root}`,

  summary: {
    unknown: (noun: Noun) => `Its ${plural(noun)} could not be read.`,
    none: (noun: Noun) => `No ${noun[0]} is live.`,
    live: (n: number, noun: Noun) => `${counted(n, noun)} ${is(n)} live.`,
    some: (n: number, of: number, noun: Noun) => `${count(n)} of ${counted(of, noun)} ${is(n)} live.`,
    atLeast: (n: number, noun: Noun) => `At least ${counted(n, noun)} ${is(n)} live.`,
    held: (by: string, role: string) => `${by} is the ${role}.`,
    vacant: (role: string) => `There is no ${role}.`,
    masked: (role: string) => `The name of the ${role} is masked.`,
    unread: (role: string) => `The ${role} is unknown.`,
  },
  leads: (role: string) => `It is the ${role}, so a standby takes over if there is one.`,
  holds: (name: string, root: string) => `Holds the metadata of ${name} at ${root}.`,
  unread: {
    parts: (read: number, of: number) =>
      `Only ${count(read)} of ${count(of)} subtrees have been read so far. The others count as unknown.`,
    stale: (seconds: number) =>
      `Its znodes are being read again. Changes of the last ${count(seconds)} s may be missing.`,
    units: (n: number, noun: Noun) =>
      `The state of ${counted(n, noun)} is unknown, because znodes are masked, unreadable or in an unknown format.`,
    tooMany: (path: string, max: number) =>
      `${path} has more than ${count(max)} children, so they are not read and count as unknown.`,
    znodes: 'Some of its znodes are masked, unreadable or in an unknown format.',
    outdated: 'ZooKeeper does not answer, so this is the last known state.',
  },
  status: {
    noCopy: (copy: Noun) => `no working ${copy[0]}`,
    noLeader: 'no leader',
    noProvider: (copy: Noun) => `no ${copy[0]}`,
    some: (n: number, of: number) => `${count(n)} of ${count(of)} working`,
    unknown: 'unknown',
    ok: 'working',
    served: 'served',
    noConsumer: 'no consumer',
    neither: 'no provider or consumer',
    idle: 'not in use',
    noted: (status: string, note: string) => `${status}; ${note}`,
  },

  gone: {
    text: (noun: Noun) => `no ${noun[0]} is running`,
    evidence: (names: string | null) =>
      `${names === null ? 'Its znodes exist, but no process holds a session for them.' : `Gone: ${names}.`}`,
    consequence: 'The application is down, or cannot reach ZooKeeper.',
    fix: 'It should run. If it has stopped, its log says why.',
    retired: 'If it was retired, choose Forget on the page Applications.',
  },
  unused: {
    text: (noun: Noun) => `no ${noun[0]} has ever joined this tree, so its data may be lost or elsewhere`,
    evidence: (age: string) => `Its znodes were created ${age} ago, and nothing has registered since.`,
    fix: 'If it has run before, check whether ZooKeeper started with an empty data folder, or whether the connect string or its chroot has changed.',
  },
  noLeader: {
    text: (role: string) => `there is no ${role}`,
    evidence: (path: string) => `${path} shows nobody who is active.`,
    consequence: 'Work that needs it is not done.',
    fix: 'Check that a candidate runs, and read its log.',
  },
  leaderChanges: {
    text: (role: string) => `the ${role} keeps changing`,
    evidence: (n: number, minutes: number) => `It changed ${count(n)} times within ${minutes} minutes.`,
    consequence: 'Each change interrupts the application.',
    fix: 'Read the logs of its candidates for the reason, such as a crash, a long pause or an expired session.',
  },
  unitsDown: {
    text: (n: number, unit: Noun, lacks: string) => `${counted(n, unit)} ${has(n)} ${lacks}`,
    consequence: 'They cannot serve requests.',
  },
  copiesMissing: {
    text: (n: number, unit: Noun, copy: Noun) =>
      `${counted(n, unit)} ${has(n)} fewer working ${plural(copy)} than intended`,
    consequence: 'Another failure can make them unavailable.',
  },
  noProvider: {
    text: (n: number, unit: Noun, copy: Noun) => `${counted(n, unit)} ${has(n)} consumers but no ${copy[0]}`,
    consequence: 'Their calls fail.',
  },
  units: {
    evidence: (names: string, gone: string | null) =>
      `Affected: ${names}.${gone === null ? '' : ` Gone: ${gone}.`}`,
    fix: (gone: string | null) =>
      gone === null ? 'Read the logs of the processes that should serve them.' : `${gone} should run.`,
  },
  backlog: {
    text: {
      stopped: (name: string) => `nothing works off ${name}`,
      old: (name: string) => `${name} is stuck`,
      long: (name: string) => `${name} is far behind`,
      growing: (name: string) => `${name} keeps growing`,
    },
    entries: (n: number) => `${counted(n, ['entry', 'entries'])} ${is(n)} waiting.`,
    bytes: (amount: string) => `It is ${amount} behind.`,
    oldest: (age: string) => `The oldest has waited for ${age}.`,
    stopped: (why: string) => `Reason: ${why}.`,
    others: (names: string) => `Also behind: ${names}.`,
    consequence: 'Work is delayed, and the backlog takes room in ZooKeeper.',
    fix: 'Check that the process which works it off runs, and read its log.',
  },
  failoverOff: {
    text: 'automatic failover is switched off',
    evidence: (path: string) => `${path} says so.`,
    consequence: 'If a process fails, no other takes over.',
    fix: 'Switch it on again when the maintenance is over.',
  },

  change: {
    left: (who: string) => `${who} left`,
    joined: (who: string) => `${who} joined`,
    returned: (who: string) => `${who} came back`,
    leader: (who: string | null, role: string) =>
      who === null ? `there is a new ${role}` : `${who} became the ${role}`,
    noLeader: (role: string) => `the ${role} is gone`,
    unitsMoved: (n: number, unit: Noun) => `${counted(n, unit)} got a new leader`,
    unitsDown: (n: number, unit: Noun) => `${counted(n, unit)} became unavailable`,
    unitsBack: (n: number, unit: Noun) => `${counted(n, unit)} ${is(n)} available again`,
  },
};
