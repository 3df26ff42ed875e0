import { DEFAULT_MAX_BUFFER_BYTES } from '../../../source/ensemble/quorum/quorum-observer.ts';
import { diagnostic } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutClient, aboutEnsemble, namesOf } from '../../engine/subjects.ts';
import { memberConnects, pastConnects, sustainedRate } from '../../facts/connects.ts';
import { metric, mntr } from '../../facts/mntr.ts';
import { polls, stallsIn } from '../../facts/polls.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { traffic } from '../../facts/traffic.ts';
import { hasLogs, isRecent, loggedProblems } from '../logs/logged.ts';
import { byHost } from './busy-hosts.ts';
import { awaitingRepeat, connectGaps, LOGGED_MS } from './connect-gaps.ts';
import { localize } from './localize.ts';
import { countedCuts, loggedDisconnects, mayBeCut } from './repeated-disconnects.ts';

/** A session that had this many connections in the last five answers to `cons` is in a loop. */
const CONNECTIONS = 4;
/** Sessions that reconnect together count as a cut from this share of the limit on. */
const CUT_SHARE = 0.3;
const SEARCH = diagnostic("grep -sE 'Len error|Unreasonable length|Packet len|Detected pause' *.out *.log");

export const reconnectLoop = defineRule({
  id: 'reconnect-loop',
  area: 'clients',
  level: 'now',
  title: localize((t) => t.reconnectLoop.title),
  when: 'session reconnects per minute stay above the limit; Warning if a third as many sessions reconnect together twice in 200 s, or if the logs show a session losing its connection three times in 15 minutes',
  limit: 10,
  needs: { status },
  uses: { memberConnects, pastConnects, mntr, polls, traffic, serverLogs },
  check(
    {
      status,
      memberConnects: steps = [],
      pastConnects: past = [],
      mntr: answers,
      polls = [],
      traffic = [],
      serverLogs = null,
    },
    context,
  ) {
    // The rule `oversized-request` reports this incident with its client.
    if (
      loggedProblems({ status, serverLogs }, 'oversized-request').some((each) =>
        isRecent(each, context, LOGGED_MS),
      )
    )
      return { isUnused: true };
    // A client that arrives from a stopped member adds a connection. One in a loop only replaces its own.
    const seen = sustainedRate(steps, (some) =>
      some.reduce((sum, { resumed, gained }) => sum + Math.max(0, resumed - Math.max(0, gained)), 0),
    );
    const rate = seen !== null && seen.perMinute >= context.limit ? seen : null;
    const largest = Math.max(
      0,
      ...(answers ?? []).map(({ value }) => metric(value, 'max_client_response_size') ?? 0),
    );
    const reply = largest > DEFAULT_MAX_BUFFER_BYTES ? largest : null;
    const looping = byHost(
      traffic.filter(({ connections }) => connections >= (rate === null ? CONNECTIONS : 3)),
    );
    // One pause is no finding of its own, but it explains reconnecting clients better than a guess.
    const pauses = loggedProblems({ status, serverLogs }, 'pause').filter((each) =>
      isRecent(each, context, LOGGED_MS),
    );
    const late = polls.filter((each) => stallsIn(each.polls).length > 0);
    const paused = namesOf(
      status.members.filter(({ id }) => [...pauses, ...late].some(({ member }) => member?.id === id)),
    );
    const about = (host: string | null): Pick<FindingDraft, 'texts'> => ({
      texts: localize((t) =>
        t.reconnectLoop.found({ host, rate, reply, paused, hasLogs: hasLogs(serverLogs, status.members) }),
      ),
      ...SEARCH,
    });
    const findings: FindingDraft[] = looping.map(({ host }) => ({ ...aboutClient(host), ...about(host) }));
    if (findings.length === 0 && rate !== null)
      findings.push({ ...aboutEnsemble(status.members), value: Math.round(rate.perMinute), ...about(null) });
    const gaps = connectGaps(answers, seen !== null, context);
    if (findings.length > 0) return { findings, gaps };
    const least = Math.ceil(CUT_SHARE * context.limit);
    const disconnects = loggedDisconnects(serverLogs ?? [], context) ?? countedCuts(past, least);
    if (disconnects === null) {
      const isSuspected = gaps.length === 0 && mayBeCut(answers ?? [], traffic, least, context);
      return { gaps: isSuspected ? awaitingRepeat(context) : gaps };
    }
    const texts = localize((t) => t.reconnectLoop.cut(disconnects));
    return { gaps, findings: [{ ...aboutEnsemble(status.members), level: 'soon', texts, ...SEARCH }] };
  },
});
