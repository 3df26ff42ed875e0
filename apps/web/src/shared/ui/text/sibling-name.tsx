import { useEffect, useRef, useState } from 'react';
import { decodedName, displayPath } from '../../path.ts';
import { cellsOf, siblingLabels } from '../../sibling-labels.ts';
import { HighlightedText } from './highlighted-text.tsx';
import css from './name.module.css';

/** Width of the mark of a decoded name. */
const MARK_CELLS = 3;
const CELLS_MIN = 8;
const UNLIMITED = Number.POSITIVE_INFINITY;

/** The labels of each list of siblings, by width, so that its rows compute them only once. */
const computed = new WeakMap<readonly string[], Map<number, string[]>>();

interface SiblingNameProps {
  readonly name: string;
  /** The rendered names of the same parent, including `name`. */
  readonly siblings: readonly string[];
  /** A search text to highlight, if the whole name fits. */
  readonly mark?: string;
}

/** Shows a name in a monospace box of limited width, shortened so that it still differs from its siblings. */
export function SiblingName({ name, siblings, mark = '' }: SiblingNameProps) {
  const whole = displayPath(name);
  const isDecoded = decodedName(name) !== null;
  const ruler = useRef<HTMLSpanElement>(null);
  const [cells, setCells] = useState(UNLIMITED);
  useEffect(() => {
    const needed = cellsOf(whole);
    if (ruler.current === null || needed <= CELLS_MIN) return;
    // The ruler is as wide as the box, and as high as one character is wide.
    const observer = new ResizeObserver(([entry]) => {
      const { width = 0, height = 0 } = entry?.contentRect ?? {};
      const room = Math.floor((width - 1) / height) - (isDecoded ? MARK_CELLS : 0);
      if (height > 0) setCells(room >= needed ? UNLIMITED : Math.max(room, CELLS_MIN));
    });
    observer.observe(ruler.current);
    return () => observer.disconnect();
  }, [whole, isDecoded]);
  const isPlain = cells === UNLIMITED && !isDecoded;
  const label = isPlain ? whole : (labelsOf(siblings, cells)[siblings.indexOf(name)] ?? whole);
  const isCut = label !== whole;
  return (
    <span
      className={`cut ${css.sibling} ${isDecoded ? css.decoded : ''}`}
      data-label={isCut ? label : undefined}
    >
      <span ref={ruler} className={css.ruler} />
      <span className={isCut ? 'unseen' : undefined}>
        <HighlightedText text={whole} mark={mark} />
      </span>
    </span>
  );
}

function labelsOf(siblings: readonly string[], cells: number): string[] {
  const byWidth = computed.get(siblings) ?? new Map<number, string[]>();
  const labels = byWidth.get(cells) ?? siblingLabels(siblings, cells);
  computed.set(siblings, byWidth.set(cells, labels));
  return labels;
}
