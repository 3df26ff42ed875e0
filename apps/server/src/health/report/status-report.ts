import { hex64 } from '@vivarium/jute';
import { type EnsembleView, hasQuorum, type MemberView, type Mode, stateOf } from '@vivarium/timeline';

/** One row of `vivarium status`. Null means unknown. */
export interface MemberRow {
  readonly server: number | null;
  readonly name: string;
  readonly state: 'serving' | 'not serving' | 'down' | 'not observed';
  readonly mode: Mode | null;
  readonly zxid: string | null;
  /** Open connections, those of this command included. */
  readonly clients: number | null;
  /** Why there is no mode. */
  readonly cause: string | null;
}

/** The output of `vivarium status --json`. */
export interface StatusReport {
  /** `partial`: the ensemble serves, but not every member is seen to, or the list of members is unknown. */
  readonly state: 'serving' | 'partial' | 'broken' | 'unknown';
  readonly summary: string;
  /** The voters that the leader counts as in sync, without itself; null without its `mntr`. */
  readonly followersInSync: number | null;
  readonly members: readonly MemberRow[];
}

export function statusReportOf(view: EnsembleView): StatusReport {
  const { verdict } = view;
  const members = view.members.map((member) => rowOf(member, view));
  const leader = view.members.find(({ id }) => verdict.kind === 'led' && id === verdict.leader);
  const followersInSync = leader?.figures?.followersInSync ?? null;
  const isWhole = members.every(({ state, mode }) => state === 'serving' && mode !== null);
  const serves = hasQuorum(verdict);
  const isListed = verdict.kind === 'standalone' || view.members.some(({ server }) => server !== undefined);
  const sentences = [headline(view, isListed)];
  if (followersInSync !== null && verdict.kind === 'led' && isListed)
    sentences.push(`It reports ${followersInSync} of ${verdict.voters - 1} followers in sync.`);
  if (!isListed) sentences.push('The list of members could not be read, so there may be others.');
  const served = isWhole && isListed && verdict.kind !== 'leaderUnseen' ? 'serving' : 'partial';
  const state = serves === null ? 'unknown' : serves ? served : 'broken';
  return { state, summary: sentences.join(' '), followersInSync, members };
}

function headline({ verdict }: EnsembleView, isListed: boolean): string {
  if (hasQuorum(verdict) === null) return 'Whether the ensemble serves cannot be seen from here.';
  switch (verdict.kind) {
    case 'standalone':
      return 'One standalone server serves.';
    case 'led':
      return `The leader is ${verdict.leaderName}.`;
    case 'leaderUnseen':
      return 'A member serves, so there is a leader, but it is not seen from here.';
    case 'split':
      return 'These servers are not one ensemble.';
    default:
      return isListed ? 'The ensemble has no leader with a quorum.' : 'No leader with a quorum was found.';
  }
}

function rowOf(member: MemberView, view: EnsembleView): MemberRow {
  const { server = null, name, failure, mode, zxid, connections } = member;
  const blank = { server, name, mode: null, zxid: null, clients: null };
  if (failure !== null) {
    const silent = stateOf(member) === 'down' ? 'down' : 'not observed';
    return { ...blank, state: failure.kind === 'not-serving' ? 'not serving' : silent, cause: failure.cause };
  }
  if (zxid === null) return { ...blank, state: 'not observed', cause: whyUnasked(member, view) };
  if (member.isShared === true)
    return { ...blank, state: 'serving', zxid: hex64(zxid), cause: 'several servers answer at this address' };
  const state = mode === 'read-only' || mode === 'looking' ? 'not serving' : 'serving';
  return { server, name, mode, zxid: hex64(zxid), clients: connections, state, cause: null };
}

function whyUnasked({ isPolled }: MemberView, { means }: EnsembleView): string {
  if (isPolled === false) return 'no address of it is known to work from here';
  const poll = means['status-poll'];
  return poll.name === 'failed' ? poll.cause : 'no answer in time';
}
