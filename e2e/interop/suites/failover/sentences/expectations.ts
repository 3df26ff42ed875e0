import { vivariumCommand } from '../../../../harness/index.ts';
import { commandOver } from '../dashboard.ts';
import { SLOW_LAG_MS } from '../pace.ts';
import {
  acceptsWrites,
  answers,
  isWell,
  leads,
  type MemberTruth,
  spareVoters,
  type Truth,
} from '../truth.ts';
import type { Link } from '../ways.ts';
import type { Strike } from '../witnessed.ts';
import { type Check, says, spans, type Visitor } from './visitor.ts';

/** How far a told length may be from the witness's, which polls four times a second on a busy machine. */
const ERROR_MS = 1_500;
/** The witness's own error: a pause between two polls, and their answers. A bound may be off by no more. */
const POLL_MS = 500;
/** The rest of a member's name, and further names before their verb. */
const AND_OTHERS = '\\S*(,? (and )?\\S*\\d\\S*| \\(the leader\\))*';

/** One fault, and who reads about it. */
export interface Case {
  readonly visitor: Visitor;
  readonly link: Link;
  readonly how: Strike;
  readonly victims: readonly number[];
  readonly sinceMs: number;
  nameOf(sid: number): string;
}

/** The time without writes that the witness saw. The fault took effect at some moment while its command ran. */
export interface Outage {
  readonly minMs: number;
  readonly maxMs: number;
  /** Null if nobody was elected. */
  readonly winner: number | null;
}

export const endsProcess = (how: Strike): boolean => how !== 'freeze' && how !== 'power off';

/** Whether all that could be seen were closed ports on localhost, which is how a tunnel ends too. */
const looksLikeTunnel = ({ link, victims }: Case): boolean => link.forwarded?.length === victims.length;

/** Reads the headings, the modes, "Safe to stop" and `status` while a fault lasts. */
export async function readPresent(told: Case, truth: Truth): Promise<void> {
  const { visitor, link, how, victims, nameOf } = told;
  if (looksLikeTunnel(told))
    return visitor.read('Failover', visitor.heading, says('^(Status unknown|No quorum)'));
  const leader = truth.members.find(leads);
  const absences = victims.map(
    (sid) => `${nameOf(sid)}${AND_OTHERS} ${endsProcess(how) ? '(is|are) down' : '(is|are) not responding'}`,
  );
  const heading = (ifLed: string): Check =>
    says(...absences, leader === undefined ? 'Clients cannot read or write' : ifLed);
  const name = leader === undefined ? '' : nameOf(leader.sid);
  await visitor.read('Failover', visitor.heading, heading(`${name}\\S* is the leader`));
  await visitor.open('/ensemble');
  const rows = truth.members.map(
    (each) =>
      `${nameOf(each.sid)}.* ${answers(each) ? `${each.answer === 'not serving' ? '(not serving|electing)' : each.answer} .*${adviceOn(each, truth)}` : endsProcess(how) ? 'down' : 'not responding'}`,
  );
  await visitor.read('Ensemble', visitor.page.getByTestId(/^member-card-/), (text) =>
    says(...rows.map((row) => row.toLowerCase()))(text.toLowerCase()),
  );
  await visitor.open('');
  await visitor.read('Overview', visitor.heading, heading('members are serving'));
  if (leader !== undefined)
    await visitor.read(
      'top bar',
      visitor.page.getByTestId('verdict'),
      says(`· leader \\S*${name}|${name}\\S* is the leader`),
    );
  await visitor.open('/failover');

  // The command has not seen the end of a process whose address has vanished since.
  const absent = endsProcess(how) ? '(down|not responding)' : 'not responding';
  const { stdout } = await link.host.run(vivariumCommand.file, commandOver(link, 'status'));
  visitor.grade(
    'status',
    stdout,
    says(...truth.members.map((each) => `${nameOf(each.sid)}\\S* +${answers(each) ? each.answer : absent}`)),
  );
}

function adviceOn(member: MemberTruth, truth: Truth): string {
  if (!acceptsWrites(truth) || spareVoters(truth, (each) => each !== member && isWell(each)) < 0)
    return 'Do not stop';
  return leads(member) ? 'Yes, but it triggers an election' : 'Yes(?!, but)';
}

/** Reads the heading and the story of an outage, once all members serve again. */
export async function readRecord(told: Case, outage: Outage): Promise<void> {
  const { visitor, how, victims, nameOf } = told;
  const { winner } = outage;
  const verb = endsProcess(how) ? '(went|was) down' : '(stopped responding|did not (respond|answer))';
  const causes = looksLikeTunnel(told) ? [] : victims.map((sid) => `${nameOf(sid)}${AND_OTHERS} ${verb}`);
  const result =
    winner === null ? 'nothing was committed' : `${nameOf(winner)}(\\S* became leader|.* was elected)`;
  const isUnobserved = (text: string): boolean => looksLikeTunnel(told) && text.includes('monitoring gap');
  const containsElection = await spans(visitor, told.sinceMs + outage.maxMs - POLL_MS);
  // An election that was not observed has two times instead of a length.
  const length: Check = (text) =>
    (isUnobserved(text) ? containsElection : fits(outage, looksLikeTunnel(told)))(text);
  await visitor.read('Failover', visitor.heading, (text) => [
    ...says(isUnobserved(text) ? '^Between \\d' : '^At \\d\\d:', ...causes, result)(text),
    ...length(text),
  ]);
  const wait = winner === null || endsProcess(how) ? [] : ['syncLimit'];
  await visitor.read('What happened', visitor.page.getByTestId('failover-numbers'), (text) => [
    ...says(...causes, ...wait)(text),
    ...(victims.length === 1 && /quorum was lost/i.test(text) ? ['blames a member that had no fault'] : []),
    ...length(text),
  ]);
}

/** A bound must be true, and is right only if it is close too. */
function fits({ minMs, maxMs }: Outage, mayBeVague: boolean): Check {
  return (text) => {
    const [, kind, minutes = 0, amount, unit] =
      /(about|at least|at most) (?:(\d+) min )?([\d.]+) (m?s)/.exec(text) ?? [];
    const ms = 60_000 * Number(minutes) + Number(amount) * (unit === 's' ? 1_000 : 1);
    const errorOf = (bound: string): number =>
      kind === 'about'
        ? ERROR_MS
        : kind !== bound
          ? POLL_MS
          : mayBeVague
            ? Number.POSITIVE_INFINITY
            : 3 * ERROR_MS;
    return ms >= minMs - errorOf('at least') && ms <= maxMs + errorOf('at most')
      ? []
      : [`does not fit the witness's ${minMs} to ${maxMs} ms`];
  };
}

/** Reads that each victim has an event in the pages' words with an end, and that no finding guesses a cause. */
export async function readAftermath(told: Case, isEndHidden: boolean): Promise<void> {
  const { visitor, how, victims, nameOf, sinceMs } = told;
  const ended = isEndHidden ? '(went down|stopped responding)' : 'went down';
  const verb = looksLikeTunnel(told)
    ? '(went down|could not be reached)'
    : endsProcess(how)
      ? ended
      : 'stopped responding';
  const events = victims
    .map((sid) => `${nameOf(sid)}${AND_OTHERS}`)
    .flatMap((name) => [`${name} ${verb}`, `${name} (resumed serving|.*back after)`]);
  await visitor.open(`/activity?kind=members&from=${sinceMs - ERROR_MS}&to=${Date.now() + SLOW_LAG_MS}`);
  await visitor.read('Activity', visitor.page.getByRole('main').getByRole('row'), says(...events));
  await visitor.open('/health');
  await visitor.page.getByTestId('health-verdict').waitFor();
  const findings = visitor.page
    .locator('main [data-rule]')
    .filter({ hasText: /elections in 10 minutes|is down/ });
  const cause = says(`^$|(The leader (went down|stopped responding)|Quorum was lost) `);
  await visitor.read('Health', findings, (text) =>
    /disk|packet|is down/.test(text) ? ['is not what was seen'] : cause(text),
  );
  await visitor.open('/failover');
}
