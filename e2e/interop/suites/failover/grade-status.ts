import type { StatusReport } from '@vivarium/contract';
import type { Finished } from '../../../harness/index.ts';
import { type Flaw, needless, type Reading, wrong } from './reading.ts';
import {
  acceptsWrites,
  answers,
  isServing,
  isWell,
  type MemberTruth,
  polledQuorum,
  type Truth,
} from './truth.ts';
import type { Viewpoint } from './viewpoint.ts';

type Row = StatusReport['members'][number];

/** Reads the result of `vivarium status --json`. */
export function readStatus({ code, stdout, stderr, durationMs }: Finished, viewpoint: Viewpoint): Reading {
  const { members: rows = [], summary = stderr } = JSON.parse(stdout || '{}') as Partial<StatusReport>;
  const lines = rows.map(
    ({ server, name, state, mode, cause }) => `${server ?? '?'}=${name} ${state}: ${mode ?? cause}`,
  );
  return {
    source: 'status',
    atMs: Date.now(),
    lagMs: durationMs,
    text: [`exit ${code} after ${Math.round(durationMs)} ms`, summary, ...lines].join(' | '),
    *flawsIf(whole) {
      if (viewpoint.looksStopped(whole)) return;
      const truth = withoutMemory(whole, viewpoint);
      const sids = rows.map(({ name, server }) => viewpoint.sidOf(name, server));
      const listed = sids.filter((sid) => sid !== undefined || !viewpoint.link.isBalanced);
      if (listed.length > truth.members.length) yield wrong(`lists ${listed.length} members`);
      yield* gradeExit(code, truth, viewpoint);
      for (const member of truth.members) {
        const row = rows[sids.indexOf(member.sid)];
        const isListable = viewpoint.knowsMembers && polledQuorum(truth) === true;
        if (row !== undefined) yield* gradeRow(row, member, truth, viewpoint);
        else if (isListable || (member.isInSight && answers(member) && !sids.includes(undefined)))
          yield needless(`does not list ${member.sid}`);
      }
    },
  };
}

/** A command can find the other members only through a given one that serves. */
function withoutMemory(truth: Truth, { link }: Viewpoint): Truth {
  const isGiven = ({ sid }: MemberTruth): boolean => link.given.some((pod) => pod.sid === sid);
  if (truth.members.some((member) => isGiven(member) && isServing(member))) return truth;
  const members = truth.members.map((member) => ({
    ...member,
    isInSight: member.isInSight && isGiven(member),
  }));
  return { ...truth, members };
}

function* gradeExit(code: number | null, truth: Truth, { link }: Viewpoint): Iterable<Flaw> {
  // One address that does not serve says nothing about the other members.
  const isDeadEnd = !link.connect.includes(',') && polledQuorum(truth) === false;
  const expected = isDeadEnd ? [3] : rightCodes(truth);
  if (code !== null && expected.includes(code)) return;
  const text = `exits with ${code} instead of ${expected.join(' or ')}`;
  yield code === 3 || (code === 1 && expected.includes(0)) ? needless(text) : wrong(text);
}

function rightCodes(truth: Truth): number[] {
  const polled = polledQuorum(truth);
  if (polled === null) return acceptsWrites(truth) ? [3] : [2, 3];
  if (!polled) return acceptsWrites(truth) ? [2, 3] : [2];
  return truth.members.every((member) => member.isInSight && isServing(member)) ? [0] : [1];
}

function* gradeRow(
  { state, mode }: Row,
  member: MemberTruth,
  truth: Truth,
  { canProveStops }: Viewpoint,
): Iterable<Flaw> {
  const { sid, answer, isInSight, fault } = member;
  const text = `says that ${sid} is ${mode ?? state}`;
  if (state === 'serving' && (mode === null ? !isServing(member) : mode !== answer)) yield wrong(text);
  if (state === 'not serving' && answer !== 'not serving') yield wrong(text);
  if (state === 'down' && answers(member) && (isInSight || isWell(member))) yield wrong(text);
  // One round cannot tell a member that times out from a broken way to it.
  const isKnowable =
    answers(member) || (fault === 'stopped' && canProveStops && polledQuorum(truth) !== null);
  if (state === 'not observed' && isInSight && isKnowable) yield needless(text);
}
