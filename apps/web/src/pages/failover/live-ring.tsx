import type { ControlBody, EnsembleView } from '@vivarium/contract';
import { isCut } from '@vivarium/timeline';
import { useTranslate } from '../../shared/i18n/language.ts';
import { nameOfMember, pairsOf, ringMember } from '../../shared/member/appearance.ts';
import { verdictSentence } from '../../shared/member/verdict.ts';
import { type Pair, RingScene } from '../../shared/ring/ring-scene.tsx';
import { useMotion } from '../../shared/stores/motion.ts';

interface LiveRingProps {
  readonly ensemble: EnsembleView;
  /** Whether a drag across links cuts them. */
  readonly isCutting: boolean;
  readonly onControl: (...controls: readonly ControlBody[]) => void;
}

const cutOf = (pair: Pair): ControlBody => ({ action: 'cut', ...pair });

/** Draws the present state of the members as a ring, with the messages between embedded ones. */
export function LiveRing({ ensemble, isCutting, onControl }: LiveRingProps) {
  const t = useTranslate();
  const { isMoving } = useMotion();
  const { members, standing } = ensemble;
  const { verdict, cuts, epoch } = standing;
  const onCutLine = (pairs: readonly Pair[]): void => {
    const fresh = pairs.filter(({ a, b }) => !isCut(cuts, a, b));
    if (fresh.length > 0) onControl(...fresh.map(cutOf));
  };
  return (
    <RingScene
      label={verdictSentence(verdict, t)}
      members={members.map((member) => ringMember(member, ensemble, t))}
      epoch={epoch}
      links={pairsOf(members.map(({ id }) => id))}
      isCut={({ a, b }) => isCut(cuts, a, b)}
      isElecting={verdict.kind === 'electing' || verdict.kind === 'noQuorum'}
      live={{
        isMoving,
        isCutting,
        onCutLine,
        healLabel: ({ a, b }) =>
          t('links.heal', { a: nameOfMember(ensemble, a), b: nameOfMember(ensemble, b) }),
        onHeal: (pair) => onControl({ action: 'heal', ...pair }),
      }}
    />
  );
}
