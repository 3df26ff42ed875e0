import { count, plural, span } from '@vivarium/base';
import type { FindingLevel, Procedure } from '@vivarium/contract';

const PROCEDURES: Readonly<Record<Procedure, string>> = {
  restart: 'Restart members one by one',
  replace: 'Replace the data of one member',
  restore: 'Restore the ensemble',
};

export const en = {
  pending: (source: string) => `Waiting for the first reading of ${source}.`,
  readFailed: (source: string, error: string) => `Reading ${source} failed: ${error}.`,
  behind: (source: string, ms: number) => `The reading of ${source} is ${span(ms, 'en')} behind.`,
  noSession: 'Vivarium had no session when it last tried to read znodes.',
  outage: 'These checks need members that serve.',
  memberOut: (members: string) => `These checks need answers from ${members}.`,
  ruleFailed: (error: string) => `The rule failed: ${error}. This is a bug in Vivarium.`,
  suspected: (text: string) => `${text}. It is reported if it lasts.`,
  unconfirmed: (evidence: string) =>
    `${evidence} This is the last known state; it cannot be checked at present.`,
  fixCause: (cause: string) => `Fix the cause first: ${cause}.`,
  tooMany: (n: number) => `${plural(n, 'further finding')} of this rule not listed.`,
  blocked: (words: readonly string[], members: string) =>
    `The ${words.length === 1 ? `command ${words[0]} is` : `commands ${words.join(', ')} are`} blocked on ${members}.`,
  onlySrvr: (members: string) => `Of the commands that the checks use, only srvr is allowed on ${members}.`,
  slowAdmin: (members: string) => `The AdminServer of ${members} is slow, and will be asked again.`,
  unanswered: (word: string, members: string) => `No answer to ${word} from ${members}.`,
  notPolled: (members: string) => `Vivarium does not poll ${members}.`,
  notReported: (what: string, members: string) => `${what} is not reported by ${members}.`,
  logUnreadable: (path: string, error: string) => `${path} cannot be read: ${error}.`,
  logEmpty: (path: string) => `${path} is empty.`,
  logUnknown: (path: string) => `${path} is not a server’s log: no line has a time or a level such as INFO.`,
  logStale: (paths: string) =>
    `Judged as of the last entry, which is old, undated or in another time zone: ${paths}.`,
  logOfStranger: (path: string, address: string) => `${path} is given for ${address}, which is no member.`,
  logCoverage: ({ path, entries, ageMs }: { path: string; entries: number; ageMs: number | null }) =>
    `${plural(entries, 'entry', 'entries')} of ${path}${ageMs === null ? '' : `, the last ${span(ageMs, 'en')} ago`}`,
  noStatus: 'No member has been polled yet.',
  noLeader: 'No leader is seen to serve.',
  walked: (n: number, isWhole: boolean, budget: number) =>
    isWhole
      ? `All ${count(n)} readable znodes`
      : `${count(n)} znodes, small families first and a sample of large ones (at most ${count(budget)})`,
  followed: (n: number, most: number) =>
    `${plural(n, 'znode')} with the highest counters or the most children (at most ${count(most)})`,
  dumped: (sessions: number, members: number) =>
    `${plural(sessions, 'session')} in the dump of ${plural(members, 'member')} (at most 16 MiB each)`,
  rootRefused: 'The ACL of / does not let Vivarium list the tree. Give it a login.',
  measuring: 'A rate needs more answers of the members.',
  compared: (n: number, isWhole: boolean) =>
    isWhole
      ? `All ${count(n)} znodes, at each member`
      : `${count(n)} znodes at each member, top levels first`,
  backgroundOff: 'Reading in the background is turned off, so the tree is checked only while a page is open.',
  surveyed:
    'A search of at most 10,000 znodes (50,000 while a page lists recipes), 12 levels and 200 children of each znode',
  report: {
    title: (ensemble: string) => `Health of ${ensemble}`,
    levels: { now: 'Now', soon: 'Soon', advice: 'Advice' } as Record<FindingLevel, string>,
    now: (n: number) => `${plural(n, 'problem needs', 'problems need')} action now.`,
    soon: (n: number) => `${plural(n, 'problem needs', 'problems need')} action soon.`,
    healthy: 'Healthy.',
    partial: (passed: number, all: number) => `Nothing found in ${count(passed)} of ${plural(all, 'check')}.`,
    checking: 'Nothing found so far; the checks are not complete.',
    unknown: 'Could not check: no member answers.',
    counts: (passed: number, unchecked: number) =>
      `${plural(passed, 'check')} passed, ${count(unchecked)} could not be checked.`,
    rest: (unchecked: number) => `${count(unchecked)} could not be checked.`,
    endedCount: (n: number) => `${plural(n, 'finding')} ended during the run.`,
    over: 'Ended during the run',
    times: 'Came back',
    timesSeen: (n: number) => `seen ${count(n)} times during the run`,
    symptom: 'Symptom',
    part: 'Includes',
    procedure: (name: Procedure) =>
      `Before you change a member, read "${PROCEDURES[name]}" in the manual (Fixes).`,
    subject: 'Subject',
    evidence: 'Evidence',
    source: 'Source',
    consequence: 'Consequence',
    due: 'Estimated date',
    ended: 'Last seen',
    fix: 'Fix',
    muted: 'Muted',
    passed: 'Passed',
    unchecked: 'Could not be checked',
    setting:
      'These lines in zoo.cfg allow more checks after a restart; keep other commands that you have listed',
    flag: 'These options of Vivarium allow more checks',
    coverage: 'Coverage',
    skipped: (n: number) => `Not checked (${count(n)}):`,
    also: 'Also:',
    addFlag: (flag: string) => `Add ${flag}`,
    addSetting: (line: string) => `Set on each member: ${line}`,
    more: (n: number) => `… and ${count(n)} more`,
    verbose: 'Add --verbose to see every check, and the details of advice.',
  },
};
