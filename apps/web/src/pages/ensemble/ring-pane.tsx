import { replaceEqualDeep } from '@tanstack/react-query';
import type { EnsembleView } from '@vivarium/contract';
import { Pause, Play, Scissors } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import { effectOf } from '../../shared/control/effect.ts';
import { useControlTexts } from '../../shared/control/en.ts';
import { useControl } from '../../shared/control/use-control.ts';
import { formatSpan } from '../../shared/i18n/format.ts';
import { type Translate, useTranslate } from '../../shared/i18n/language.ts';
import { pollCommands } from '../../shared/i18n/poll-commands.ts';
import { glyphOf, nameOfMember, pairsOf, ringMember } from '../../shared/member/appearance.ts';
import { verdictSentence } from '../../shared/member/verdict.ts';
import { type Pair, RingScene } from '../../shared/ring/ring-scene.tsx';
import { can } from '../../shared/stores/capabilities.ts';
import { pauseMotion, useMotion } from '../../shared/stores/motion.ts';
import { Button } from '../../shared/ui/button.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { type EnsembleTranslate, useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { Legend } from './legend.tsx';
import { isSamePair, LinkGrid } from './link-grid.tsx';

export interface RingPaneProps {
  readonly ensemble: EnsembleView;
  readonly selected: number | null;
  readonly onSelect: (id: number | null) => void;
}

/** Ring diagram of the members and their messages, with tools to cut and restore the links between them. */
export function RingPane({ ensemble, selected, onSelect }: RingPaneProps) {
  const t = useTranslate();
  const et = useEnsembleTexts();
  const ct = useControlTexts();
  const { isMoving, isPaused, isReduced } = useMotion();
  const { act, block, fault } = useControl(ensemble);
  const [isCutting, setCutting] = useState(false);
  const [crossed, setCrossed] = useState<readonly Pair[]>([]);
  const { members, standing } = ensemble;
  const drawn = useUnlessEqual(
    members.map((member) => ({
      ...ringMember(member, ensemble, t),
      glyph: glyphOf(member, standing),
    })),
  );
  const links = useMemo(() => pairsOf(members.map(({ id }) => id)), [members]);
  const leader = standing.verdict.kind === 'led' ? standing.leader : null;
  const isAlone = members.length < 2;
  const canCut = can(ensemble, 'controls') && !isAlone;
  const cutAll = (pairs: readonly Pair[], isDone: boolean) => {
    const fresh = pairs.filter((pair) => !standing.cuts.some((cut) => isSamePair(cut, pair)));
    setCrossed(isDone ? [] : fresh);
    if (isDone) act(...fresh.map(cutOf));
  };
  return (
    <Pane
      title={t('ensemble.title')}
      caption={captionOf(ensemble, t, et)}
      className={css.ringPane}
      end={
        <>
          {canCut ? (
            <Button block={block} aria-pressed={isCutting} onClick={() => setCutting(!isCutting)}>
              <Scissors size={14} />
              <span className="unseen-on-phone">{t('links.tool')}</span>
            </Button>
          ) : null}
          {can(ensemble, 'memberEvents') ? (
            <Button
              aria-pressed={isPaused}
              disabled={isReduced}
              title={isReduced ? t('motion.reduced') : undefined}
              onClick={() => pauseMotion(!isPaused)}
            >
              {isPaused ? <Play size={14} /> : <Pause size={14} />}
              <span className="unseen-on-phone">{t(isPaused ? 'motion.resume' : 'motion.pause')}</span>
            </Button>
          ) : null}
        </>
      }
    >
      {can(ensemble, 'controls') && leader !== null ? (
        <div className={css.quick}>
          <Button
            look="danger"
            block={block}
            aria-describedby="kill-leader"
            onClick={() => act({ action: 'kill', member: leader })}
          >
            {ct('killLeader')}
          </Button>
          <span id="kill-leader" data-testid="kill-leader-consequence">
            {block ?? effectOf(ensemble, [{ action: 'kill', member: leader }], ct).text}
          </span>
        </div>
      ) : null}
      <RingScene
        label={verdictSentence(standing.verdict, t)}
        members={drawn}
        epoch={standing.epoch}
        epochWord={t('ring.epoch')}
        leader={leader}
        links={links}
        cuts={standing.cuts}
        selected={selected}
        isElecting={standing.verdict.kind === 'electing' || standing.verdict.kind === 'noQuorum'}
        isMoving={isMoving}
        isCutting={isCutting}
        healLabel={(pair) =>
          t('links.heal', { a: nameOfMember(ensemble, pair.a), b: nameOfMember(ensemble, pair.b) })
        }
        onSelect={(id) => onSelect(selected === id ? null : id)}
        onHeal={(pair) => act({ action: 'heal', ...pair })}
        onCutLine={cutAll}
      />
      {isCutting ? (
        <p className={css.cutNote} role="status">
          {crossed.length === 0 ? t('links.draw') : effectOf(ensemble, crossed.map(cutOf), ct).text}
        </p>
      ) : null}
      <FaultNote fault={fault} />
      <div className={css.ringFoot}>
        {isAlone || !can(ensemble, 'memberEvents') ? null : <Legend />}
        {canCut ? (
          <details className={css.linksPart}>
            <summary>{t('links.summary', { n: standing.cuts.length })}</summary>
            <LinkGrid ensemble={ensemble} onControl={act} />
          </details>
        ) : null}
      </div>
    </Pane>
  );
}

/**
 * Returns the previous object as long as `value` is deeply equal to it. This avoids redrawing the ring diagram, because
 * most member updates change none of its labels.
 */
function useUnlessEqual<T>(value: T): T {
  const last = useRef(value);
  last.current = replaceEqualDeep(last.current, value);
  return last.current;
}

/**
 * Returns the caption of the ring diagram. Members outside this process do not report the messages they exchange, so
 * their caption describes how they are polled instead.
 */
function captionOf(ensemble: EnsembleView, t: Translate, et: EnsembleTranslate): string | null {
  const { standing, poll } = ensemble;
  if (standing.verdict.kind === 'standalone') return t('member.standaloneCaption');
  if (!can(ensemble, 'memberEvents'))
    return et('seen', { command: pollCommands(poll, t), ms: formatSpan(poll.intervalMs) });
  return standing.epoch === null ? null : t('ensemble.caption', { epoch: standing.epoch });
}

const cutOf = (pair: Pair) => ({ action: 'cut', ...pair }) as const;
