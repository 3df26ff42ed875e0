import { COUNTER_STEPS_MAX, type CounterPlan } from '@vivarium/contract';
import { escapeInvisible } from '../path.ts';
import { useUndoTexts } from './en.ts';
import css from './undo.module.css';

const PATHS_SHOWN = 3;

export interface LossNotesProps {
  /** Creator of the znodes: a planned job, a later undo, or a job that has run. */
  readonly by: 'plan' | 'undo' | 'result';
  readonly counters?: CounterPlan | undefined;
  /** Number of znodes that look like containers, and whose kind is unknown. */
  readonly containers?: number;
}

/** Warns of what znodes lose when they are created again: their kinds, and sequence counters that are too high. */
export function LossNotes({ by, counters, containers = 0 }: LossNotesProps) {
  const t = useUndoTexts();
  const { lost = 0, lostPaths = [] } = counters ?? {};
  return (
    <>
      {containers === 0 ? null : (
        <p className="caution">
          {t('loss.containers', { n: containers })} {t(by === 'undo' ? 'loss.kinds.undo' : 'loss.kinds')}
        </p>
      )}
      {lost === 0 ? null : (
        <p className="caution">
          {t(`loss.counters.${by}`, { n: lost, max: COUNTER_STEPS_MAX })} {t('loss.counters.effect')}{' '}
          <LostPaths paths={lostPaths} n={lost} />
        </p>
      )}
    </>
  );
}

/** Shows the first few of `n` paths. */
export function LostPaths({ paths, n }: { readonly paths: readonly string[]; readonly n: number }) {
  const shown = paths.slice(0, PATHS_SHOWN).map(escapeInvisible);
  return (
    <span className={`mono ${css.paths}`}>
      {shown.join(', ')}
      {shown.length > 0 && n > shown.length ? ', …' : ''}
    </span>
  );
}
