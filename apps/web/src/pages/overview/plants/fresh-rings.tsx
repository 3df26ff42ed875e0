import { useEffect, useState } from 'react';
import type { Mark, Size } from './drawing.ts';
import css from './plants.module.css';

/** How long the circle around a written znode stays visible, ms. */
const SHOWN_MS = 1_500;

interface FreshRingsProps {
  readonly marks: readonly Mark[];
  /** Time at which the znodes in `marks` were written. */
  readonly at: number;
  readonly size: Size;
}

/** Briefly circles each znode that was just written. It is an overlay, so the drawing below is not re-rendered. */
export function FreshRings({ marks, at, size }: FreshRingsProps) {
  const [doneAt, setDoneAt] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => setDoneAt(at), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [at]);
  if (doneAt === at) return null;
  return (
    <svg className={css.rings} width={size.width} height={size.height} aria-hidden="true">
      {marks.map(({ path, x, y }) => (
        <circle key={path} cx={x} cy={y - 2} r="13" />
      ))}
    </svg>
  );
}
