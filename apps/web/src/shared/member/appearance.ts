import { diagramNames, judgedEnsemble, shortNameIn } from '@vivarium/base';
import type { EnsembleView, MemberView, StandingView } from '@vivarium/contract';
import { countedState, drawnState, isStale, votersInSync } from '@vivarium/timeline';
import type { Translate } from '../i18n/language.ts';
import type { DrawnMember, Pair } from '../ring/ring-scene.tsx';
import type { GlyphKind } from '../ui/notes/glyph.tsx';

/** The states of a member that takes its part in an ensemble. */
export const ROLES: readonly GlyphKind[] = ['leader', 'follower', 'observer'];

/** Returns whether this member is the leader. Only the leader is drawn in amber. */
export function isLeadingMember(member: MemberView, status: StandingView): boolean {
  return status.verdict.kind === 'led' && status.leader === member.id;
}

/** Returns whether the member is known only from the configuration. */
export function isUnobserved({ condition }: MemberView): boolean {
  return condition.reason === 'notPolled';
}

/** Returns the state by which every page draws and names a member. */
export function glyphOf(member: MemberView, status: StandingView, draw = drawnState): GlyphKind {
  const drawn = draw({ ...member.condition, mode: member.mode, phase: member.phase });
  const { kind } = status.verdict;
  if (member.isolated && drawn !== 'down' && drawn !== 'paused') return 'isolated';
  // A leader with leaderServes=no answers like a member that does not serve.
  if (drawn === 'notServing' && member.phase === null && kind === 'leaderUnseen') return 'unknown';
  // A leader without a quorum reports its old mode until the next tick.
  if (drawn === 'leader' && !isLeadingMember(member, status) && kind !== 'split')
    return isStale(member) ? 'unknown' : 'notServing';
  return drawn === 'discovery' ? 'syncing' : drawn;
}

/** Returns the role in which a member serves, also if it is behind; undefined if it is not seen to serve. */
export function roleOf(member: MemberView, status: StandingView): GlyphKind | undefined {
  const counted = glyphOf(member, status, countedState);
  return ROLES.find((role) => role === counted);
}

const reportedState = ({ condition, mode, phase }: MemberView) => drawnState({ ...condition, mode, phase });

/** Returns the mode that the member itself reports, or the state in which there is none. */
export function modeWord(member: MemberView, t: Translate): string {
  const drawn = reportedState(member);
  if (drawn === 'behind' && member.mode !== null) return t(`glyph.${member.mode}`);
  if (drawn === member.mode && drawn !== 'looking' && member.isShared) return t('member.shared');
  return t(`glyph.${drawn === 'discovery' ? 'syncing' : drawn}`);
}

/** Returns the last line that `zkServer.sh status` would print (`Mode: …`), or the state in which there is none. */
export function modeLine(member: MemberView, t: Translate): string {
  const drawn = reportedState(member);
  if (drawn === 'unknown' && !isUnobserved(member)) return t('member.noMode');
  const hasMode = drawn === 'behind' || (drawn === member.mode && drawn !== 'looking' && !member.isShared);
  return hasMode ? `Mode: ${member.mode}` : modeWord(member, t).toLowerCase();
}

/** Returns the member's mode, or the word for its state. */
export function roleWord(member: MemberView, status: StandingView, t: Translate): string {
  const kind = glyphOf(member, status);
  if (kind === 'follower' && member.isShared) return t('member.shared');
  return t(`glyph.${kind}`);
}

/** Returns whether the member is one of the voters that the verdict counts as in sync. */
export function isInQuorum(
  member: MemberView,
  ensemble: Pick<EnsembleView, 'members' | 'standing'>,
): boolean {
  return votersInSync(judgedEnsemble(ensemble)).some(({ id }) => id === member.id);
}

export function ringMember(member: MemberView, ensemble: EnsembleView, t: Translate): DrawnMember {
  const { standing } = ensemble;
  const glyph = glyphOf(member, standing);
  const votesFor = glyph === 'looking' && member.role !== 'observer' ? (member.vote?.leader ?? null) : null;
  return {
    id: member.id,
    isVoter: member.role !== 'observer' && member.server !== null,
    leads: isLeadingMember(member, standing),
    name: diagramNameOf(ensemble, member.id),
    role: roleWord(member, standing, t),
    glyph,
    votesFor,
  };
}

/** Returns the member's short name, as shown in the ring diagram. */
function diagramNameOf({ members }: EnsembleView, id: number): string {
  const index = members.findIndex((member) => member.id === id);
  return diagramNames(members.map(({ name }) => name))[index] ?? String(id);
}

export function nameOfMember(ensemble: EnsembleView, id: number): string {
  return shortNameIn(ensemble.members, id);
}

/** Text for "Copy status": each member's name, address, mode (as in `zkServer.sh status`) and zxid. */
export function statusText(ensemble: EnsembleView, t: Translate): string {
  return ensemble.members
    .map((member) => {
      const title = [...new Set([member.name, member.address])].join(' ').trim();
      return `${title}\n${modeLine(member, t)}\nzxid: ${member.zxid ?? '-'}\n`;
    })
    .join('\n');
}

/** Returns all pairs of members, the smaller id first. */
export function pairsOf(ids: readonly number[]): Pair[] {
  return ids.flatMap((one, index) =>
    ids.slice(index + 1).map((other) => ({ a: Math.min(one, other), b: Math.max(one, other) })),
  );
}

/** Whether one member's configuration lists a server that another's lacks, so that the number of voters is in doubt. */
export function areVotersDisputed({ reasons }: EnsembleView['standing']): boolean {
  return reasons.some((each) => each.kind === 'listsDiffer' && (each.theirs === null || each.ours === null));
}
