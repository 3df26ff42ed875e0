import type { FailoverBand } from '@vivarium/contract';
import type { ReactNode } from 'react';
import type { DiagramShape } from './diagram-shape.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';

const PHASES: readonly FailoverBand['phase'][] = [
  'broadcast',
  'election',
  'discovery',
  'synchronization',
  'paused',
  'down',
  'unobserved',
];

/** Explains the bands and signs that occur in a diagram. */
export function DiagramLegend({ shape }: { readonly shape: DiagramShape }) {
  const ft = useFailoverTexts();
  const drawn = new Set(shape.lanes.flatMap(({ bands }) => bands.map(({ phase }) => phase)));
  return (
    <ul className={css.legend} aria-label={ft('legend')}>
      {PHASES.filter((phase) => drawn.has(phase)).map((phase) => (
        <Sign key={phase} text={ft(`legend.${phase}`)}>
          <rect x={0.5} y={1.5} width={19} height={11} className={css.band} data-phase={phase} />
        </Sign>
      ))}
      {shape.gap === null ? null : (
        <Sign text={ft('legend.gap')}>
          <rect width={20} height={14} fill="url(#no-writes)" />
        </Sign>
      )}
      {shape.votes.length === 0 ? null : (
        <Sign text={ft('legend.vote')}>
          <path d="M1 7h17m-5-3 5 3-5 3" fill="none" className={css.line} />
        </Sign>
      )}
      {shape.marks.every(({ mark }) => mark.means === undefined) ? null : (
        <Sign text={ft('legend.inferred')}>
          <circle cx={10} cy={7} r={6} className={css.inferred} />
        </Sign>
      )}
      {shape.breaks.length === 0 ? null : (
        <Sign text={ft('legend.fold')}>
          <g className={css.fold}>
            <path d="M7 0q3 4 0 7t0 7M13 0q3 4 0 7t0 7" />
          </g>
        </Sign>
      )}
    </ul>
  );
}

function Sign({ text, children }: { readonly text: string; readonly children: ReactNode }) {
  return (
    <li>
      <svg width={20} height={14} aria-hidden="true">
        {children}
      </svg>
      {text}
    </li>
  );
}
