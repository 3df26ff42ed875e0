import type { FailoverSummary } from '@vivarium/contract';
import { isElection } from '@vivarium/timeline';
import { memoized } from '../../../base/memoized.ts';
import { diagnostic, LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft, type RuleClock } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, type MemberIdentity, namesOf } from '../../engine/subjects.ts';
import { counterIncrease, type MemberAnswer } from '../../facts/member-history.ts';
import { type Metrics, metric, mntr } from '../../facts/mntr.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import {
  aboutCrowd,
  aboutWriters,
  isRecent,
  type LogFacts,
  loggedProblems,
  sortedUnique,
} from '../logs/logged.ts';
import { LOGGED_MS } from './connect-gaps.ts';
import { localize } from './localize.ts';
import { counterOf, isKnown, type RefusalCounter } from './refusal-counters.ts';

const WINDOW_MS = 60_000;
const LOGGED_MIN = 3;
/** The entries of a log that stand for a counter. They name the client, and need no `mntr`. */
const LOGGED = [['tls-failed', 'unsuccessful_handshake']] as const;
const SEARCH = diagnostic(LAST_ERRORS);

interface CounterIncrease {
  readonly counter: RefusalCounter;
  readonly members: readonly MemberIdentity[];
  readonly by: number;
  readonly spanMs: number;
}

export const serverRefusals = defineRule({
  id: 'server-refusals',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.serverRefusals.title),
  when: 'an `mntr` rejection or error counter that no other rule covers increased in the last minute, or a log keeps showing failed TLS handshakes',
  needs: { status },
  uses: { mntr, serverLogs },
  check({ status, mntr: answers = [], serverLogs = null }, context) {
    const { gapsOf } = context;
    // Without a session Vivarium keeps trying to connect, and its own failures cannot be told from others.
    const isTrying = status.client.state !== 'connected';
    const inLogs = isTrying ? [] : refusedInLogs({ status, serverLogs }, context);
    // The answer that shows a rise can be a window later than its election.
    const elections = status.failovers.filter(
      (each) => isElection(each) && context.isBefore((each.endedAtMs ?? Infinity) + 2 * WINDOW_MS),
    );
    const counted = [...risenIn(answers, elections)].flatMap(
      ([name, { counter, members, by, spanMs }]): FindingDraft[] => {
        if (by < counter.least || (isTrying && counter.mayBeOwn) || inLogs.some(({ key }) => key === name))
          return [];
        const [only, ...others] = members;
        const facts = { name, known: isKnown(name) ? name : null, members: namesOf(members), by, spanMs };
        return [
          {
            ...(only !== undefined && others.length === 0 ? aboutMember(only) : aboutEnsemble(members)),
            isSummary: true,
            units: members.map((each) => each.name),
            key: name,
            level: counter.level,
            value: by,
            texts: localize((t) => t.serverRefusals.found(facts)),
            ...SEARCH,
          },
        ];
      },
    );
    return { findings: [...inLogs, ...counted], gaps: gapsOf(mntr) };
  },
});

/** The counters in an answer. It has about 800 metrics, and the rule runs every second. */
const countersIn = memoized((metrics: Metrics) =>
  [...metrics.keys()].flatMap((key) => {
    const name = key.replace(/^zk_/, '');
    const counter = counterOf(name);
    return counter === null ? [] : [[name, counter] as const];
  }),
);

function risenIn(
  answers: readonly MemberAnswer<Metrics>[],
  elections: readonly FailoverSummary[],
): Map<string, CounterIncrease> {
  const risen = new Map<string, CounterIncrease>();
  for (const answer of answers) {
    const lostLeaders = elections.filter((each) => hasLostLeader(answer.member.id, each)).length;
    for (const [name, counter] of countersIn(answer.value)) {
      const step = counterIncrease(answer, (each) => metric(each, name), WINDOW_MS);
      if (step === null || step.by <= (counter.risesInElection ? lostLeaders : 0)) continue;
      const { members = [], by = 0, spanMs = 0 } = risen.get(name) ?? {};
      risen.set(name, {
        counter,
        members: [...members, answer.member],
        by: by + step.by,
        spanMs: Math.max(spanMs, step.spanMs),
      });
    }
  }
  return risen;
}

/** Whether a member lost its leader in an election, and is not among those that caused it. */
function hasLostLeader(id: number, { fromLeader, cause }: FailoverSummary): boolean {
  const causers = [fromLeader, ...(cause.members ?? []), ...(cause.absent ?? []).map(({ member }) => member)];
  return cause.kind !== 'started' && cause.kind !== 'beforeStart' && !causers.includes(id);
}

function refusedInLogs(facts: LogFacts, clock: RuleClock): FindingDraft[] {
  return LOGGED.flatMap(([kind, known]) => {
    const all = loggedProblems(facts, kind).filter(
      (each) => !each.isOver && isRecent(each, clock, LOGGED_MS, LOGGED_MIN),
    );
    const hosts = sortedUnique(all.flatMap(({ event }) => event.client ?? []));
    const { about, name } = aboutWriters(facts, all);
    return all.slice(-1).map(({ where }) => ({
      ...(hosts.length === 0 ? about : aboutCrowd(hosts)),
      key: known,
      texts: localize((t) => t.serverRefusals.logged({ ...where, name, known, hosts })),
      ...SEARCH,
    }));
  });
}
