import type { EnsembleView } from '@vivarium/contract';
import { useTranslate } from '../../shared/i18n/language.ts';
import { glyphOf, leads } from '../../shared/member/appearance.ts';
import { verdictSentence } from '../../shared/member/verdict.tsx';
import { GlyphMark } from '../../shared/ui/glyph.tsx';
import css from './ensemble.module.css';

const CENTRE = 62;
const RADIUS = 40;
const OBSERVER_RADIUS = 60;

/** Small static ring diagram of the members and their roles. The Ensemble page has the animated one. */
export function StillRing({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const { members, standing } = ensemble;
  const voters = members.filter(({ role, server }) => role !== 'observer' && server !== null);
  const observers = members.filter((each) => !voters.includes(each));
  const isHeld = standing.verdict.kind === 'led' || standing.verdict.kind === 'leaderUnseen';
  const places = [
    ...voters.map((member, at) => ({ member, ...onCircle(RADIUS, at / voters.length) })),
    // Place observers outside the ring of voters, clockwise from the top, at angles between those of the voters.
    ...observers.map((member, at) => ({
      member,
      ...onCircle(OBSERVER_RADIUS, (at + 0.5) / Math.max(4, voters.length)),
    })),
  ];
  return (
    <svg
      width="132"
      height="124"
      viewBox="0 0 132 124"
      role="img"
      aria-label={verdictSentence(standing.verdict, t)}
      className={css.drawing}
    >
      <circle cx={CENTRE} cy={CENTRE} r={RADIUS} className={css.circle} data-held={isHeld} />
      {places.map(({ member, x, y }) => {
        const isLeader = leads(member, standing);
        return (
          <g key={member.id}>
            {isLeader ? <circle cx={x} cy={y} r="20" className={css.lamp} /> : null}
            <circle cx={x} cy={y} r={isLeader ? 12 : 10} className={css.clearing} />
            <GlyphMark kind={glyphOf(member, standing)} x={x} y={y} size={isLeader ? 20 : 17} />
          </g>
        );
      })}
      {standing.epoch === null ? null : (
        <>
          <text x={CENTRE} y={CENTRE - 8} className={css.word}>
            {t('ring.epoch')}
          </text>
          <text x={CENTRE} y={CENTRE + 13} className={css.epoch}>
            {standing.epoch}
          </text>
        </>
      )}
    </svg>
  );
}

/** Returns a point on a circle. `turn` is the angle as a fraction of a full turn, clockwise from the top. */
function onCircle(radius: number, turn: number): { readonly x: number; readonly y: number } {
  const angle = 2 * Math.PI * turn;
  return { x: CENTRE + radius * Math.sin(angle), y: CENTRE - radius * Math.cos(angle) };
}
