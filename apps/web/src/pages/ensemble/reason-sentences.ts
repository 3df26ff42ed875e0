import type { EnsembleView, Finding, ReasonView } from '@vivarium/contract';
import { isAnswering, isDownUnlessRestarted, isPartlySeen } from '@vivarium/timeline';
import type { Explain } from '../../shared/i18n/language.ts';
import { nameOfMember } from '../../shared/member/appearance.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import type { EnsembleTranslate } from './en.ts';

/** Rules whose findings this page states from the members' status, without the rules' grace period. */
const STATED = ['no-leader', 'two-leaders', 'member-silent'];

/** Returns the problems of members that `reasonSentences` does not state, such as lag or a slow disk. */
export function memberProblems(problems: readonly Finding[], reasons: readonly ReasonView[] = []): Finding[] {
  // With only `srvr`, the status lacks differences between the server lists, but Health finds them.
  const stated = reasons.some(({ kind }) => kind !== 'evenVoters') ? [...STATED, 'member-set-up'] : STATED;
  return problems.filter(
    ({ rule, subject: { kind } }) => (kind === 'member' || kind === 'ensemble') && !stated.includes(rule),
  );
}

/** Whether a finding says that the members' server lists differ. */
export function isAboutServerLists({ id, rule }: Finding): boolean {
  return rule === 'member-set-up' && / server\.\d+$/.test(id);
}

/** Returns sentences about the members and their configuration that the table does not show. */
export function reasonSentences(ensemble: EnsembleView, t: EnsembleTranslate, explain: Explain): string[] {
  return [...ofMembers(ensemble, t), ...ofSetUp(ensemble, t, explain)];
}

/** Says why the ensemble has no margin; null if it has one, or if nothing more is known. */
export function quorumSentence(ensemble: EnsembleView, t: EnsembleTranslate): string | null {
  const { verdict } = ensemble.standing;
  if (verdict.kind === 'leaderUnseen' || isDownUnlessRestarted(verdict, ensemble.members)) return null;
  if (isPartlySeen(verdict))
    return t(verdict.kind === 'unreachable' ? 'reason.unobserved' : 'reason.uncertain');
  if (verdict.kind === 'electing') {
    if (verdict.isWeighted || verdict.unobserved !== undefined || verdict.voters === 1) return null;
    return t('reason.noLeader', { n: verdict.answering, needed: verdict.needed });
  }
  if (verdict.kind === 'noQuorum') {
    if (verdict.isWeighted) return t('reason.weighted');
    // If enough members answer but there is no quorum, they cannot reach each other. Add nothing here, because the
    // sentence about cut links (`reason.cuts`) explains that case.
    if (verdict.answering >= verdict.needed) return null;
    return t('reason.minority', { n: verdict.answering, needed: verdict.needed });
  }
  if (verdict.kind !== 'split' || verdict.leaders.length < 2) return null;
  return t('reason.leaders', { names: verdict.leaders.map((id) => nameOfMember(ensemble, id)).join(', ') });
}

function ofMembers(ensemble: EnsembleView, t: EnsembleTranslate): string[] {
  const { members, standing } = ensemble;
  // The top bar says that no member answers, and each row of the table says why.
  if (standing.verdict.kind === 'unreachable') return [];
  const isolated = new Set(members.filter((each) => each.isolated).map(({ id }) => id));
  const cutLinks = standing.cuts.filter(({ a, b }) => !isolated.has(a) && !isolated.has(b));
  const sentences = members.flatMap((member): string[] => {
    const { name, phase } = member;
    // The row of a member that does not answer says so.
    if (!isAnswering(member)) return [];
    if (member.isolated) return [t('reason.isolated', { name })];
    if (member.server === null && !member.isShared && member.mode !== 'standalone')
      return [t('reason.stray', { name })];
    if (standing.verdict.kind === 'leaderUnseen' && member.mode === 'looking' && phase === null)
      return [t('reason.mayLead', { name })];
    if (standing.verdict.kind !== 'led') return [];
    return phase === 'discovery' || phase === 'synchronization' ? [t('reason.syncing', { name })] : [];
  });
  if (cutLinks.length === 0) return sentences;
  const names = cutLinks.map(({ a, b }) => `${nameOfMember(ensemble, a)} – ${nameOfMember(ensemble, b)}`);
  return [...sentences, t('reason.cuts', { n: cutLinks.length, names: names.join(', ') })];
}

function ofSetUp(ensemble: EnsembleView, t: EnsembleTranslate, explain: Explain): string[] {
  const { reasons, uncountedServers = [] } = ensemble.standing;
  const sentences = reasons.map((reason) => ofReason(reason, ensemble, t, explain));
  const names = uncountedServers.map(({ sid, host }) => `server.${sid} (${host})`).join(', ');
  return names === '' ? sentences : [...sentences, t('reason.uncounted', { names })];
}

function ofReason(
  reason: ReasonView,
  ensemble: EnsembleView,
  t: EnsembleTranslate,
  explain: Explain,
): string {
  switch (reason.kind) {
    case 'evenVoters': {
      const { voters } = reason;
      const fact = t('reason.evenVoters', { voters, fewer: voters - 1, spare: Math.ceil(voters / 2) - 1 });
      if (!hasCapability(ensemble, 'reconfig')) return fact;
      const observer = ensemble.members.find(({ role }) => role === 'observer');
      return `${fact} ${observer ? t('reason.promote', { name: observer.name }) : t('reason.addVoter')}`;
    }
    case 'sidTwice':
      return reason.address === null
        ? t('reason.sidTwiceSilent', { sid: reason.sid })
        : t('reason.sidTwice', { sid: reason.sid, address: reason.address });
    case 'listsDiffer':
      return t('reason.listsDiffer', {
        sid: reason.sid,
        by: nameOfMember(ensemble, reason.by),
        theirs: reason.theirs ?? t('reason.noLine'),
        ours: reason.ours ?? t('reason.noLine'),
        seers: seersOf(reason, ensemble),
      });
    case 'memberRefused':
      return t('reason.memberRefused', {
        at: reason.at,
        why: explain(reason.reason),
        seers: seersOf(reason, ensemble),
      });
  }
}

function seersOf({ seenBy }: ReasonView, ensemble: EnsembleView): string {
  return seenBy.map((id) => nameOfMember(ensemble, id)).join(', ');
}
