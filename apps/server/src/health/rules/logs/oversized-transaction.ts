import type { MemberView } from '@vivarium/contract';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { isSilent, status } from '../../facts/status.ts';
import type { Goal } from '../../fixes/goal.ts';
import { OPEN_FILES } from '../../fixes/look.ts';
import { wanting } from '../../fixes/steps.ts';
import { aboutWriters, isRecent, isUnresolved, logged, outcome, unresolved } from './logged.ts';
import { say } from './say.ts';

/** A member that fails on the transaction may rejoin and fail again, so a recent entry counts even after a recovery. */
const RECENT_MS = 60_000;

export const oversizedTransaction = defineRule({
  id: 'oversized-transaction',
  level: 'now',
  title: say((t) => t.oversizedTransaction.title),
  when: "a member's log says that a transaction exceeds jute.maxbuffer, in the last minute or since it last served",
  needs: { status, serverLogs },
  check(facts, { nowMs }) {
    const all = logged(facts, 'oversized-transaction')
      .filter((each) => isUnresolved(facts, each) || isRecent(each, nowMs, RECENT_MS))
      .sort((a, b) => b.event.bytes - a.event.bytes);
    const { about, name } = aboutWriters(facts, all);
    const unloaded = unresolved(facts, 'cannot-load');
    // A member exits only if it fails on its own files. On a record from the leader it starts another election.
    const isOnDisk = (member: MemberView): boolean =>
      isSilent(member) || unloaded.some((each) => each.member?.id === member.id);
    const unread = all.flatMap(({ member, event: { bytes } }) =>
      member === null ? [] : { ...member, bytes, isOnDisk: isOnDisk(member) },
    );
    // The steps would leave out a member whose log is not matched to it.
    const goal: Goal | null = unread.length < all.length ? null : { kind: 'read', members: unread };
    const found = all.slice(0, 1).map(
      ({ where, event: { bytes } }): FindingDraft => ({
        ...about,
        value: bytes,
        ...wanting(
          say((t) => t.oversizedTransaction.found({ ...where, name, size: bytes })),
          goal,
          OPEN_FILES,
        ),
      }),
    );
    return outcome(facts, found);
  },
});
