import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { acceptsWrites, isUnresolved, status } from '../../facts/status.ts';
import { diagnosisOf } from './diagnosis.ts';
import { localize } from './localize.ts';

export const noSession = defineRule({
  id: 'no-session',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.noSession.title),
  when: 'Vivarium cannot open a session or read through it',
  pendingMs: 15_000,
  isOutage: true,
  command: LAST_ERRORS,
  needs: { status },
  check({ status: { members, client, standing, isStarting, configuredIn } }) {
    const { state, problem } = client;
    if (state === 'connected' && problem === undefined) return {};
    // Without a leader nobody gets a session, which `no-leader` reports. A failed handshake or login says more.
    const isDnsReported = standing.verdict.kind === 'unreachable' && members.some(isUnresolved);
    const conclusiveSteps = isDnsReported ? ['tls', 'login'] : ['resolve', 'tls', 'login'];
    const isConclusive =
      problem !== undefined && problem.kind !== 'notServing' && conclusiveSteps.includes(problem.step);
    if (!acceptsWrites(standing.verdict) && !isConclusive)
      return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
    if (isStarting && !isConclusive)
      return { gaps: [{ code: 'connecting', reason: localizeCommon((t) => t.connecting), isPending: true }] };
    const texts = localize((t, language) =>
      t.noSession.found(problem && diagnosisOf(problem, language, configuredIn)),
    );
    return { findings: [{ ...aboutEnsemble(members), link: { page: 'connections', search: {} }, texts }] };
  },
});
