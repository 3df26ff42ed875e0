import { defineRule, type Found } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { isRecent, isUnresolved, logged, outcome } from './logged.ts';
import { say } from './say.ts';

/** A member can keep answering after a snapshot has failed or a thread has died. */
const RECENT_MS = 300_000;

export const memberFault = defineRule({
  id: 'member-fault',
  level: 'now',
  title: say((t) => t.memberFault.title),
  when: "a member's log reports a full disk, a full heap or a port that it cannot open, in the last 5 minutes or since it last served",
  needs: { status, serverLogs },
  check(facts, { nowMs }) {
    const found = logged(facts, 'disk-full', 'out-of-memory', 'cannot-listen')
      .filter(
        (each) =>
          isUnresolved(facts, each) ||
          (each.event.kind !== 'cannot-listen' && isRecent(each, nowMs, RECENT_MS)),
      )
      .map(({ about, where, event }): Found => {
        const words = say(({ memberFault: t }) => {
          if (event.kind === 'cannot-listen') return t.cannotListen({ ...where, ...event });
          return event.kind === 'disk-full' ? t.diskFull(where) : t.outOfMemory(where);
        });
        return { ...about, key: [about.key, event.kind].filter(Boolean).join(' '), words };
      });
    return outcome(facts, found, 'Severe unrecoverable error');
  },
});
