import { isSilent } from '@vivarium/timeline';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { hasLogs } from '../logs/logged.ts';
import { localize } from './localize.ts';

export const notServing = defineRule({
  id: 'not-serving',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.notServing.title),
  when: 'a member responds but is not serving requests, even though there is a leader',
  pendingMs: 15_000,
  isOutage: true,
  command: LAST_ERRORS,
  needs: { status },
  uses: { serverLogs },
  check({ status: { members, standing }, serverLogs: logs }) {
    if (members.length < 2) return { isUnused: true };
    if (standing.verdict.kind !== 'led' && standing.verdict.kind !== 'leaderUnseen')
      return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
    const outside = members.filter(
      (each) => !isSilent(each) && (each.mode === 'looking' || each.mode === 'read-only'),
    );
    return {
      findings: outside.map((member) => ({
        ...aboutMember(member),
        texts: localize((t) => ({
          ...t.notServing.found(member.name, hasLogs(logs, [member])),
          ...(member.embedded ? { fix: t.embedded } : {}),
        })),
      })),
    };
  },
});
