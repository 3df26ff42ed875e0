import type { VerdictView } from '@vivarium/contract';
import { isPartlySeen } from '@vivarium/timeline';
import type { Translate } from '../i18n/language.ts';

/** Returns the ensemble's health as a plain-text sentence. While the member lists differ, it counts no voters. */
export function verdictSentence(verdict: VerdictView, t: Translate, isDisputed = false): string {
  switch (verdict.kind) {
    case 'unknown':
      return t(verdict.isBlocked ? 'verdict.blocked' : 'verdict.connecting');
    case 'standalone':
      return t('verdict.standalone');
    case 'led':
      if (verdict.doubt === 'leaderSilent') return t('verdict.leaderSilent', { name: verdict.leaderName });
      if (verdict.doubt === 'followersSilent' || isMinority(verdict))
        return t('verdict.fewInSync', {
          name: verdict.leaderName,
          n: verdict.inStep,
          voters: verdict.voters,
        });
      return (
        (!isDisputed && isCounted(verdict)
          ? t('verdict.heldBy', { n: verdict.inStep, voters: verdict.voters })
          : t('verdict.held')) +
        t('verdict.leads', { name: verdict.leaderName }) +
        (isDisputed ? t('verdict.disputed') : unobserved(verdict, t))
      );
    case 'leaderUnseen':
      if (verdict.isUncertain)
        return t(
          areUnknownSilent(verdict) ? 'verdict.leaderUnseen.silent' : 'verdict.leaderUnseen.uncertain',
        );
      return t('verdict.held') + t('verdict.leaderUnseen') + unobserved(verdict, t);
    case 'electing':
      return (
        (isPartlySeen(verdict)
          ? t('verdict.electing.uncertain')
          : t('verdict.electing', { n: verdict.answering, voters: verdict.voters })) + unobserved(verdict, t)
      );
    case 'noQuorum':
      if (isPartlySeen(verdict)) return t('verdict.electing.uncertain') + unobserved(verdict, t);
      return (
        t(verdict.isWeighted ? 'verdict.noQuorum.weighted' : 'verdict.noQuorum', {
          n: verdict.answering,
          voters: verdict.voters,
          needed: verdict.needed,
        }) + unobserved(verdict, t)
      );
    case 'unreachable':
      return t(verdict.isUncertain ? 'verdict.down.uncertain' : 'verdict.down', { n: verdict.silent.length });
    case 'split':
      return t(verdict.leaders.length === 0 ? 'verdict.split' : 'verdict.twoLeaders', {
        n: verdict.leaders.length + verdict.standalone.length,
      });
  }
}

/** Whether too few voters are in sync for a quorum, as when a leader has not yet noticed the loss of its followers. */
export function isMinority({
  inStep,
  needed,
  unobserved = 0,
  isWeighted,
}: VerdictView & { kind: 'led' }): boolean {
  return isWeighted !== true && inStep + unobserved < needed;
}

/** How many voters hold the quorum is known only if all are listed and observed. */
function isCounted({ voters, unobserved, margin }: VerdictView & { kind: 'led' }): boolean {
  return unobserved === undefined && !(voters === 1 && margin === null);
}

/** Returns "3 of 3 voters · leader zk2", or null if only the whole sentence describes the verdict. */
export function verdictSummary(verdict: VerdictView, t: Translate): string | null {
  if (verdict.kind !== 'led' || verdict.doubt !== undefined || isMinority(verdict) || !isCounted(verdict))
    return null;
  return t('verdict.summary', { n: verdict.inStep, voters: verdict.voters, name: verdict.leaderName });
}

type CountedVerdict = Extract<VerdictView, { voters: number }>;

/** Whether the voters of unknown state were asked. Their rows then say that they do not answer. */
function areUnknownSilent({ unobserved, silent }: CountedVerdict): boolean {
  return unobserved === silent.length && silent.every(({ reason }) => reason?.code === 'noAnswer');
}

function unobserved(verdict: CountedVerdict, t: Translate): string {
  const { unobserved: n, voters } = verdict;
  return n === undefined
    ? ''
    : t(areUnknownSilent(verdict) ? 'verdict.unanswered' : 'verdict.unobserved', { n, voters });
}
