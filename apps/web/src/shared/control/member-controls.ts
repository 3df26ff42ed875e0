import { type ControlBody, type EnsembleView, type MemberView, PAUSES_MS } from '@vivarium/contract';
import { isInQuorum, isLeadingMember } from '../member/appearance.ts';
import { hasCapability } from '../stores/capabilities.ts';

/** An action on one member. */
export type MemberControl = Extract<ControlBody, { readonly member: number }>;

/** Returns the actions that suit a member's state. The only action for an external member is handing over leadership. */
export function listMemberControls(ensemble: EnsembleView, member: MemberView): MemberControl[] {
  const { id, thread, isolated } = member;
  const canHandOver =
    isLeadingMember(member, ensemble.standing) && isVivariums(member) && hasSuccessor(ensemble);
  const controls: MemberControl[] = canHandOver ? [{ action: 'handOver', member: id, to: null }] : [];
  if (!hasCapability(ensemble, 'controls')) return controls;
  controls.push({ action: 'restart', member: id });
  if (thread === 'killed') return controls;
  if (thread === 'paused') controls.push({ action: 'resume', member: id });
  else for (const forMs of PAUSES_MS) controls.push({ action: 'pause', member: id, forMs });
  if (!isolated) controls.push({ action: 'isolate', member: id });
  if (ensemble.standing.cuts.some(({ a, b }) => a === id || b === id))
    controls.push({ action: 'rejoin', member: id });
  return [...controls, { action: 'kill', member: id }];
}

/** Whether another voter is in sync, so that it can take over. */
function hasSuccessor({ members, standing }: EnsembleView): boolean {
  return members.some(
    (each) =>
      each.weight !== 0 && isInQuorum(each, { members, standing }) && !isLeadingMember(each, standing),
  );
}

/** Whether the member is a Vivarium server, judging by its version. Only those can hand over leadership. */
export function isVivariums({ version }: MemberView): boolean {
  return version?.includes('-vivarium-') === true;
}
