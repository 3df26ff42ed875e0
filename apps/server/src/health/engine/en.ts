import { count, plural, span } from '@vivarium/base';
import type { FindingLevel, Procedure } from '@vivarium/contract';

const PROCEDURES: Readonly<Record<Procedure, string>> = {
  restart: 'Restart members one by one',
  replace: 'Replace the data of one member',
  restore: 'Restore the ensemble',
};

export const en = {
  pending: (source: string) => `Waiting for initial data (${source}).`,
  readFailed: (source: string, error: string) => `Failed to read data (${source}): ${error}.`,
  behind: (source: string, ms: number) => `Data collection (${source}) is ${span(ms, 'en')} behind.`,
  noSession: 'Vivarium had no session when it last tried to read znodes.',
  outage: 'These checks require a member that is serving requests.',
  memberOut: (members: string) => `These checks require a response from ${members}.`,
  ruleFailed: (error: string) => `The rule failed: ${error}. This is a bug in Vivarium.`,
  suspected: (text: string) => `${text}. This will be reported if it persists.`,
  unconfirmed: (evidence: string) =>
    `${evidence} This is the last known state and cannot be verified right now.`,
  fixCause: (cause: string) => `Fix the root cause first: ${cause}.`,
  tooMany: (n: number) => `${plural(n, 'more finding')} from this rule not shown.`,
  blocked: (words: readonly string[], members: string) =>
    `The ${words.length === 1 ? `command ${words[0]} is` : `commands ${words.join(', ')} are`} blocked on ${members}.`,
  onlySrvr: (members: string) => `Of the commands these checks use, only srvr is allowed on ${members}.`,
  slowAdmin: (members: string) => `The AdminServer on ${members} is responding slowly. Vivarium will retry.`,
  unanswered: (word: string, members: string) => `No response to ${word} from ${members}.`,
  notPolled: (members: string) => `Vivarium does not poll ${members}.`,
  notReported: (what: string, members: string) => `${what} is not reported by ${members}.`,
  logUnreadable: (path: string, error: string) => `Cannot read ${path}: ${error}.`,
  logEmpty: (path: string) => `${path} is empty.`,
  logUnknown: (path: string) =>
    `${path} is not a server log: no line has a timestamp or a level such as INFO.`,
  logStale: (paths: string) =>
    `Results are as of the last log entry, which is old, undated, or in another time zone: ${paths}.`,
  logOfStranger: (path: string, address: string) =>
    `${path} is assigned to ${address}, which is not a member.`,
  logCoverage: ({ path, entries, ageMs }: { path: string; entries: number; ageMs: number | null }) =>
    `${plural(entries, 'entry', 'entries')} from ${path}${ageMs === null ? '' : `, most recently ${span(ageMs, 'en')} ago`}`,
  noStatus: 'No member has been polled yet.',
  connecting: 'Vivarium is opening its session.',
  noLeader: 'Vivarium cannot see an active leader.',
  walked: (n: number, isWhole: boolean, budget: number) =>
    isWhole
      ? `All ${count(n)} readable znodes`
      : `${count(n)} znodes, starting with small subtrees and sampling large ones (up to ${count(budget)})`,
  followed: (n: number, most: number) =>
    `${plural(n, 'znode')} with the highest counters or the most children (up to ${count(most)})`,
  dumped: (sessions: number, members: number) =>
    `${plural(sessions, 'session')} in the dump output of ${plural(members, 'member')} (up to 16 MiB each)`,
  rootRefused: 'Vivarium does not have permission to list /. Add credentials to the connection.',
  measuring: 'More samples are needed to calculate a rate.',
  compared: (n: number, isWhole: boolean) =>
    isWhole ? `All ${count(n)} znodes on each member` : `${count(n)} znodes on each member, top levels first`,
  backgroundOff: 'Background reads are disabled, so the tree is checked only while the dashboard is open.',
  surveyed:
    'Searches up to 10,000 znodes (50,000 while recipes are being viewed), 12 levels, and 200 children per znode',
  report: {
    title: (ensemble: string) => `Health of ${ensemble}`,
    levels: { now: 'Critical', soon: 'Warning', advice: 'Advice' } as Record<FindingLevel, string>,
    now: (n: number) => `${plural(n, 'critical problem')}.`,
    soon: (n: number) => `${plural(n, 'warning')}.`,
    healthy: 'Healthy.',
    partial: (passed: number, all: number) =>
      `No problems found in ${count(passed)} of ${plural(all, 'check')}.`,
    checking: 'No problems found so far. Some checks are still running.',
    unknown: 'Could not check: no member is responding.',
    counts: (passed: number, unchecked: number) =>
      `${plural(passed, 'check')} passed, ${count(unchecked)} could not be checked.`,
    rest: (unchecked: number) => `${count(unchecked)} could not be checked.`,
    endedCount: (n: number) => `${plural(n, 'finding')} ended during the run.`,
    over: 'Ended during the run',
    times: 'Recurred',
    timesSeen: (n: number) => `seen ${count(n)} times during the run`,
    symptom: 'Symptom',
    part: 'Includes',
    procedure: (name: Procedure) =>
      `Before you change a member, read "${PROCEDURES[name]}" in the manual (Rolling restarts and data recovery).`,
    subject: 'Subject',
    evidence: 'Evidence',
    source: 'Source',
    consequence: 'Impact',
    due: 'Estimated date',
    ended: 'Last seen',
    fix: 'Fix',
    muted: 'Muted',
    passed: 'Passed',
    unchecked: 'Could not be checked',
    setting:
      'To enable more checks, add these lines to zoo.cfg and keep any commands already listed (takes effect after a restart)',
    flag: 'These Vivarium options enable more checks',
    coverage: 'Coverage',
    skipped: (n: number) => `Not checked (${count(n)}):`,
    also: 'Also:',
    addFlag: (flag: string) => `Add ${flag}`,
    addSetting: (line: string) => `Set on each member: ${line}`,
    more: (n: number) => `… and ${count(n)} more`,
    verbose: 'Add --verbose to see every check and the full advice.',
  },
};
