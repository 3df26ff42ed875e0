import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { OPEN_FILES } from '../../fixes/look.ts';
import { wanting } from '../../fixes/steps.ts';
import { outcome, unresolved } from './logged.ts';
import { say } from './say.ts';

const lacksSnapshot = ({ cause }: { cause: string }): boolean => cause.includes('No snapshot found');

export const cannotLoad = defineRule({
  id: 'cannot-load',
  level: 'now',
  title: say((t) => t.cannotLoad.title),
  when: 'a member does not serve, and its log says that it cannot load a transaction log or snapshot',
  needs: { status, serverLogs },
  check(facts) {
    // The rule oversized-transaction reports the others, with another fix.
    const all = unresolved(facts, 'cannot-load').filter(({ event }) => event.damage !== 'oversized');
    const found = all.map(({ about, where, event, member }): FindingDraft => {
      const hasNoSnapshot = lacksSnapshot(event);
      const words = say(({ cannotLoad: t }) =>
        hasNoSnapshot ? t.noSnapshot(where) : t.found({ ...where, ...event }),
      );
      const kind = hasNoSnapshot ? 'snapshot' : 'load';
      return { ...about, ...wanting(words, member && { kind, members: [member] }, OPEN_FILES) };
    });
    return outcome(facts, found);
  },
});
