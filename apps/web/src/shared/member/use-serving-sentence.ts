import type { EnsembleView, MemberView } from '@vivarium/contract';
import { hasQuorum, isInDoubt } from '@vivarium/timeline';
import { useTranslate } from '../i18n/language.ts';
import { useStream } from '../stores/stream-store.ts';
import { nameOfMember, roleOf } from './appearance.ts';
import { useMemberTexts } from './en.ts';
import { silentLeaderOf } from './outage-sentence.ts';
import { verdictSentence } from './verdict.ts';

/** Returns a heading such as "3 members serve, zk2 leads."; null while no member answers, which the top bar says. */
export function useServingSentence({ namesLeader = true } = {}): string | null {
  const t = useTranslate();
  const tMember = useMemberTexts();
  const sentenceOf = (ensemble: EnsembleView): string | null => {
    const { members, standing } = ensemble;
    const { verdict } = standing;
    if (verdict.kind === 'unknown' || verdict.kind === 'unreachable') return null;
    const isCounted = verdict.kind !== 'standalone' && !members.some(({ isShared }) => isShared);
    const isLeaderSilent = 'inStep' in verdict && silentLeaderOf(ensemble) !== undefined;
    if ((hasQuorum(verdict) !== true && !isLeaderSilent) || !isCounted) return verdictSentence(verdict, t);
    const serves = (member: MemberView): boolean => roleOf(member, standing) !== undefined;
    const [n, all] = [members.filter(serves).length, members.length];
    const isPartial =
      all === 1 || members.some((each) => isInDoubt(each) && each !== silentLeaderOf(ensemble));
    const count = tMember(isPartial ? 'serve.observed' : n === all ? 'serve.all' : 'serve.some', { n, all });
    if (isLeaderSilent || members.some((each) => each.id === standing.leader && !serves(each)))
      return t('failover.heading', { what: count });
    if (verdict.kind === 'led' && !namesLeader)
      return t('failover.heading', {
        what: n === all && n > 2 && !isPartial ? tMember('serve.every', { n }) : count,
      });
    return verdict.kind === 'led'
      ? tMember('serve.led', { count, name: nameOfMember(ensemble, verdict.leader) })
      : tMember('serve.leaderUnseen', { count });
  };
  return useStream(({ ensemble, link }) => {
    const sentence = ensemble && sentenceOf(ensemble);
    return sentence === null || link.state === 'live' ? sentence : t('verdict.stale', { sentence });
  });
}
