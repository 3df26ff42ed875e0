import type { FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import type { Stall } from '../../facts/stalls.ts';
import { localize } from './localize.ts';

/** Describes a stall. One of unknown age may be long over, so it is advice and explains no other finding. */
export function stallFinding(stall: Stall): FindingDraft {
  return {
    ...aboutMember(stall.member),
    ...(stall.withinMs === null ? { level: 'advice', isGuess: true } : { level: 'soon' }),
    value: stall.ms,
    pendingMs: 0,
    texts: localize((t) => t.stall({ ...stall, name: stall.member.name })),
  };
}
