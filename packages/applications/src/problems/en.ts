import { count, plural } from '@vivarium/base';
import type { Noun } from '../application.ts';

const pluralOf = ([one, other = `${one}s`]: Noun): string => other;
const counted = (n: number, noun: Noun): string => plural(n, noun[0], noun[1]);
const named = (n: number, noun: Noun, name?: string): string =>
  name === undefined ? counted(n, noun) : `${noun[0]} ${name}`;
const has = (n: number): string => (n === 1 ? 'has' : 'have');
const is = (n: number): string => (n === 1 ? 'is' : 'are');
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** The texts that all applications share. Each supplies its nouns. */
export const en = {
  unit: ['unit'] as Noun,
  node: 'node',
  copy: ['copy', 'copies'] as Noun,
  title: (noun: Noun) => capital(pluralOf(noun)),
  heading: (noun: Noun) => capital(noun[0]),
  list: (names: readonly string[], more: string | null) =>
    more === null ? names.join(', ') : `${names.join(', ')} and ${more} more`,
  sentences: (all: readonly string[]) => all.join(' '),
  about: (label: string, text: string) => `${label}: ${text}`,
  source: (root: string) => `znodes under ${root}`,

  summary: {
    unknown: (noun: Noun) => `Its ${pluralOf(noun)} could not be read.`,
    none: (noun: Noun) => `No ${noun[0]} is live.`,
    live: (n: number, noun: Noun) => `${counted(n, noun)} ${is(n)} live.`,
    some: (n: number, of: number, noun: Noun) => `${count(n)} of ${counted(of, noun)} ${is(n)} live.`,
    atLeast: (n: number, noun: Noun) => `At least ${counted(n, noun)} ${is(n)} live.`,
    held: (by: string, role: string) => `${by} is the ${role}.`,
    vacant: (role: string) => `There is no ${role}.`,
    masked: (role: string) => `The name of the ${role} is masked.`,
    unread: (role: string) => `The ${role} is unknown.`,
  },
  leads: (role: string) => `It is the ${role}, so a standby will take over if one is available.`,
  holds: (name: string, root: string) => `Contains ${name} metadata at ${root}.`,
  unread: {
    parts: (read: number, of: number) =>
      `Only ${count(read)} of ${count(of)} subtrees have been read so far. The status of the rest is unknown.`,
    stale: (seconds: number) =>
      `Its znodes are being reread. Changes from the last ${count(seconds)} s may be missing.`,
    units: (n: number, noun: Noun) =>
      `The state of ${counted(n, noun)} is unknown because znodes are masked, unreadable, or in an unknown format.`,
    tooMany: (path: string, max: number) =>
      `${path} has more than ${count(max)} children, so they were not read and their status is unknown.`,
    znodes: 'Some of its znodes are masked, unreadable, or in an unknown format.',
    outdated: 'ZooKeeper is not responding, so this is the last known state.',
  },
  status: {
    noCopy: (copy: Noun) => `no working ${copy[0]}`,
    noLeader: 'no leader',
    noProvider: (copy: Noun) => `no ${copy[0]}`,
    some: (n: number, of: number) => `${count(n)} of ${count(of)} working`,
    dropped: (from: number) => `down from ${count(from)}`,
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
      `${names === null ? 'Its znodes exist, but no process holds a session for them.' : `Offline: ${names}.`}`,
    consequence: 'The application is down or cannot reach ZooKeeper.',
    fix: 'Check that the application is running. If it has stopped, check its log for the cause.',
    retired: 'If the application was retired, click Forget on the Applications page.',
  },
  unused: {
    text: (noun: Noun) =>
      `no ${noun[0]} has ever registered in this tree, so its data may be lost or stored elsewhere`,
    evidence: (age: string) => `Its znodes were created ${age} ago, and nothing has registered since.`,
    fix: 'If the application has run before, check whether ZooKeeper started with an empty data directory or whether the connect string or chroot has changed.',
  },
  noLeader: {
    text: (role: string) => `there is no ${role}`,
    evidence: (path: string) => `${path} does not show that any process is active.`,
    consequence: 'Tasks that depend on this role are not being performed.',
    fix: 'Check that a candidate is running, and check its log.',
  },
  leaderChanges: {
    text: (role: string) => `the ${role} keeps changing`,
    evidence: (n: number, minutes: number) => `It changed ${count(n)} times within ${minutes} minutes.`,
    consequence: 'Each change interrupts the application.',
    fix: 'Check the candidates’ logs for the cause, such as a crash, a long pause, or an expired session.',
  },
  unitsDown: {
    text: (n: number, unit: Noun, lacks: string) => `${counted(n, unit)} ${has(n)} ${lacks}`,
    consequence: 'They cannot serve requests.',
  },
  copiesMissing: {
    text: (n: number, unit: Noun, copy: Noun) =>
      `${counted(n, unit)} ${has(n)} fewer working ${pluralOf(copy)} than expected`,
    consequence: 'Another failure could make them unavailable.',
  },
  noProvider: {
    text: (n: number, unit: Noun, copy: Noun) => `${counted(n, unit)} ${has(n)} consumers but no ${copy[0]}`,
    consequence: 'Calls to them are failing.',
  },
  instancesLost: {
    measured: (name: string, n: number, copy: Noun, from: number, time: string) =>
      `${name} has ${counted(n, copy)}, down from ${count(from)} at ${time} UTC`,
    text: (measured: string, more: number) =>
      more === 0 ? measured : `${measured} (and ${counted(more, ['more service'])})`,
    evidence: (copy: Noun, others: readonly string[], more: number) =>
      [
        `It lost more than half of its ${pluralOf(copy)} within 2 minutes.`,
        ...others.map((each) => `${each}.`),
        ...(more === 0 ? [] : [`${counted(more, ['more service'])} also lost more than half.`]),
      ].join(' '),
    consequence: (copy: Noun) => `Fewer ${pluralOf(copy)} are available to handle calls.`,
    fix: (copy: Noun) =>
      `Unless the service was scaled down on purpose, check that the missing ${pluralOf(copy)} are running and can reach ZooKeeper.`,
  },
  units: {
    evidence: (names: string, gone: string | null) =>
      `Affected: ${names}.${gone === null ? '' : ` Offline: ${gone}.`}`,
    fix: (gone: string | null) =>
      gone === null
        ? 'Check the logs of the processes responsible for them.'
        : `Check that these processes are running: ${gone}.`,
  },
  backlog: {
    text: {
      stopped: (name: string) => `${name} is not being processed`,
      old: (name: string) => `${name} is stuck`,
      long: (name: string) => `${name} is far behind`,
      growing: (name: string) => `${name} keeps growing`,
    },
    entries: (n: number) => `${counted(n, ['entry', 'entries'])} ${is(n)} waiting.`,
    bytes: (amount: string) => `It is ${amount} behind.`,
    oldest: (age: string) => `The oldest has been waiting for ${age}.`,
    stopped: (why: string) => `Reason: ${why}.`,
    others: (names: string) => `Also behind: ${names}.`,
    consequence: 'Work is being delayed, and the backlog takes up space in ZooKeeper.',
    fix: 'Check that the process that consumes this backlog is running, and check its log.',
  },
  failoverOff: {
    text: 'automatic failover is disabled',
    evidence: (path: string) => `This is recorded in ${path}.`,
    consequence: 'If a process fails, no other process will take over.',
    fix: 'Enable automatic failover again when maintenance is complete.',
  },

  change: {
    left: (who: string) => `${who} left`,
    joined: (who: string) => `${who} joined`,
    returned: (who: string) => `${who} rejoined`,
    leader: (who: string | null, role: string) =>
      who === null ? `there is a new ${role}` : `${who} became the ${role}`,
    noLeader: (role: string) => `the ${role} is gone`,
    unitsMoved: (n: number, unit: Noun, name?: string) => `${named(n, unit, name)} got a new leader`,
    unitsDown: (n: number, unit: Noun, name?: string) => `${named(n, unit, name)} became unavailable`,
    unitsBack: (n: number, unit: Noun, name?: string) => `${named(n, unit, name)} ${is(n)} available again`,
  },
};
