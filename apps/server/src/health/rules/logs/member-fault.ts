import type { MemberView } from '@vivarium/contract';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { envi } from '../../facts/commands.ts';
import { heapBytes } from '../../facts/releases.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { freeSpace } from '../../fixes/data-folders.ts';
import type { Change } from '../../fixes/goal.ts';
import { largerHeap } from '../../fixes/limits.ts';
import type { Reading } from '../../fixes/look.ts';
import type { Confs } from '../../fixes/situation.ts';
import { wanting } from '../../fixes/steps.ts';
import { isRecent, isUnresolved, type Logged, lifetimeOf, logged, outcome, recurring } from './logged.ts';
import { say } from './say.ts';

/** A member can keep answering after a snapshot has failed or a thread has died. */
const RECENT_MS = 300_000;

export const memberFault = defineRule({
  id: 'member-fault',
  level: 'now',
  title: say((t) => t.memberFault.title),
  when: "a member's log reports a full disk, a full heap or a port that it cannot open, in the last 5 minutes, again and again, or since it last served",
  needs: { status, serverLogs },
  uses: { envi },
  check(facts, { nowMs }) {
    const repeats = recurring(facts, nowMs);
    const found = logged(facts, 'disk-full', 'out-of-memory', 'cannot-listen')
      .filter(
        (each) =>
          isUnresolved(facts, each) ||
          (each.event.kind !== 'cannot-listen' &&
            isRecent(each, nowMs, lifetimeOf(repeats, each.event.kind, RECENT_MS))),
      )
      .map(({ about, where, event, member }): FindingDraft => {
        const words = say(({ memberFault: t }) => {
          if (event.kind === 'cannot-listen') return t.cannotListen({ ...where, ...event });
          return event.kind === 'disk-full' ? t.diskFull(where) : t.outOfMemory(where);
        });
        const goal = member && goalOf(event, member, facts.status.members, facts.envi ?? []);
        const key = [about.key, event.kind].filter(Boolean).join(' ');
        return { ...about, key, ...wanting(words, goal, lookFor(event)) };
      });
    return outcome(facts, found);
  },
});

type Fault = Logged<'disk-full' | 'out-of-memory' | 'cannot-listen'>['event'];

function goalOf(
  fault: Fault,
  member: MemberView,
  members: readonly MemberView[],
  envis: Confs,
): Change | null {
  if (fault.kind === 'disk-full') return freeSpace(members, member);
  // A larger heap leaves even less memory for threads and buffers.
  if (fault.kind !== 'out-of-memory' || !/heap space|GC overhead/.test(fault.what ?? '')) return null;
  // A member that has exited does not report its heap, so the others stand in for it.
  const largest = Math.max(0, ...envis.map(({ value }) => heapBytes(value) ?? 0));
  return largest === 0 ? null : largerHeap(member, 2 * largest);
}

function lookFor(fault: Fault): Reading | undefined {
  if (fault.kind === 'disk-full') return 'df -h';
  const isTaken = fault.kind === 'cannot-listen' && fault.cause === 'in-use';
  return isTaken && fault.port !== null ? `ss -ltnp 'sport = :${fault.port}'` : undefined;
}
