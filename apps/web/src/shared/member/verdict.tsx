import type { EnsembleView, VerdictView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { type Translate, useTranslate } from '../i18n/language.ts';
import { sourceHas } from '../source.ts';
import { useStore } from '../store.ts';
import { useNowMs } from '../stores/clock.ts';
import { live, showsNoQuorum } from '../stores/live.ts';
import { useShorten } from '../stores/member-names.ts';
import { areVotersDisputed } from './appearance.ts';
import css from './member.module.css';

export interface VerdictProps {
  /** A more urgent sentence to show before the ensemble's health. It must include any trailing space. */
  readonly first?: string | null;
  /**
   * Page-specific heading. It replaces the sentence about the ensemble's health, but only while the server is
   * standalone or all observed voters are in sync with a leader.
   */
  readonly answer?: ReactNode;
  /** Shown directly after the heading. */
  readonly after?: ReactNode;
  readonly caption?: ReactNode;
}

/** States the health of the ensemble in one sentence, with the leader's name in amber. */
export function Verdict({ first = null, answer, after, caption }: VerdictProps) {
  const ensemble = useStore(live, (now) => now.ensemble);
  const kind = ensemble?.standing.verdict.kind;
  if (!sourceHas('status')) return null;
  const isBad = showsNoQuorum(ensemble?.standing.verdict) || kind === 'split';
  return (
    <div className="heading">
      <h1 className={isBad ? css.bad : undefined} data-testid="verdict" data-kind={kind ?? 'unknown'}>
        {first === null ? null : <strong>{first}</strong>}
        {answer !== undefined && isWhole(ensemble?.standing.verdict) ? (
          answer
        ) : (
          <Sentence ensemble={ensemble} isFirst={first === null} />
        )}
      </h1>
      {after}
      {caption ?? <Counts ensemble={ensemble} />}
    </div>
  );
}

function isWhole(verdict: VerdictView | undefined): boolean {
  if (verdict?.kind === 'leaderUnseen') return verdict.silent.length === 0 && !verdict.isUncertain;
  if (verdict?.kind !== 'led') return verdict?.kind === 'standalone';
  const unpolled = verdict.silent.length === 0 ? (verdict.unobserved ?? 0) : 0;
  return verdict.inStep + unpolled === verdict.voters;
}

function Sentence({
  ensemble,
  isFirst,
}: {
  readonly ensemble: EnsembleView | null;
  readonly isFirst: boolean;
}) {
  const t = useTranslate();
  const shorten = useShorten();
  if (ensemble === null) return t('verdict.connecting');
  const { verdict } = ensemble.standing;
  if (verdict.kind === 'led' && !isMinority(verdict)) {
    const { leaderName } = verdict;
    const isDisputed = areVotersDisputed(ensemble.standing);
    const [before, after] = t('verdict.leads', { name: '\0' }).split('\0');
    return (
      <>
        {isFirst ? <strong>{t('verdict.held')}</strong> : t('verdict.held')}
        {isDisputed ? t('verdict.stop') : heldBy(verdict, t)}
        {before}
        <span className={css.leader} title={leaderName}>
          {shorten(leaderName)}
        </span>
        {after}
        {isDisputed ? t('verdict.disputed') : unobserved(verdict, t)}
      </>
    );
  }
  return shorten(verdictSentence(verdict, t));
}

/** Returns the ensemble's health as a plain-text sentence. */
export function verdictSentence(verdict: VerdictView, t: Translate): string {
  switch (verdict.kind) {
    case 'unknown':
      return t('verdict.connecting');
    case 'standalone':
      return t('verdict.standalone');
    case 'led':
      if (isMinority(verdict))
        return t('verdict.fewInSync', {
          name: verdict.leaderName,
          n: verdict.inStep,
          voters: verdict.voters,
        });
      return (
        t('verdict.held') +
        heldBy(verdict, t) +
        t('verdict.leads', { name: verdict.leaderName }) +
        unobserved(verdict, t)
      );
    case 'leaderUnseen':
      if (verdict.isUncertain) return t('verdict.leaderUnseen.uncertain');
      return t('verdict.held') + t('verdict.stop') + t('verdict.leaderUnseen') + unobserved(verdict, t);
    case 'electing':
      return (
        (verdict.isUncertain
          ? t('verdict.electing.uncertain')
          : t('verdict.electing', { n: verdict.answering, voters: verdict.voters })) + unobserved(verdict, t)
      );
    case 'noQuorum':
      if (verdict.isUncertain) return t('verdict.electing.uncertain') + unobserved(verdict, t);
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
      return t('verdict.split', { n: verdict.leaders.length + verdict.standalone.length });
  }
}

/** Whether too few voters are in sync for a quorum, as when a leader has not yet noticed the loss of its followers. */
function isMinority({ inStep, needed, unobserved = 0, isWeighted }: VerdictView & { kind: 'led' }): boolean {
  return isWeighted !== true && inStep + unobserved < needed;
}

/** How many voters hold the quorum is known only if all are observed. */
function heldBy({ inStep, voters, unobserved }: VerdictView & { kind: 'led' }, t: Translate): string {
  return unobserved === undefined ? t('verdict.heldBy', { n: inStep, voters }) : t('verdict.stop');
}

function unobserved(
  { unobserved: n, voters }: { unobserved?: number; voters: number },
  t: Translate,
): string {
  return n === undefined ? '' : t('verdict.unobserved', { n, voters });
}

function Counts({ ensemble }: { readonly ensemble: EnsembleView | null }) {
  const t = useTranslate();
  const skewMs = useStore(live, (now) => now.skewMs);
  const nowMs = useNowMs();
  const last = ensemble?.members.reduce((most, { polledAtMs }) => Math.max(most, polledAtMs ?? 0), 0) ?? 0;
  if (ensemble === null || last === 0) return null;
  if (ensemble.standing.verdict.kind === 'unreachable') {
    const s = Math.max(0, Math.round((nowMs + skewMs - last) / 1_000));
    return <span className="caption">{t('verdict.down.since', { s })}</span>;
  }
  // Behind a shared address, nobody knows the number of connections.
  if (ensemble.members.some(({ isShared }) => isShared)) return null;
  // Members that do not serve report no counts, and separate servers have no common tree.
  const counted = ensemble.members.filter(
    ({ state, mode, nodeCount }) => state === 'up' && mode !== 'looking' && nodeCount !== null,
  );
  if (counted.length === 0 || ensemble.standing.verdict.kind === 'split') return null;
  const nodes = Math.max(...counted.map(({ nodeCount }) => nodeCount ?? 0));
  const connections = counted.reduce((sum, each) => sum + (each.connections ?? 0), 0);
  const isPartial = ensemble.members.some(
    (each) => each.state === 'unknown' || (each.state === 'up' && each.connections === null),
  );
  return (
    <span className="caption">{t('verdict.counts', { nodes, connections, least: Number(isPartial) })}</span>
  );
}
