import type { EnsembleCard } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { needsAttention, worstFirst } from '../../shared/ensembles/use-ensembles.ts';

interface Held {
  readonly names: readonly string[];
  readonly bad: ReadonlySet<string>;
}

export interface HeldOrder {
  readonly cards: readonly EnsembleCard[];
  /** Number of ensembles that began to need attention after the order was frozen. */
  readonly newAbove: number;
  hold(): void;
  release(): void;
}

/** Sorts ensembles worst first. `hold` freezes the order, so that rows do not move just before a click. */
export function useHeldOrder(all: readonly EnsembleCard[]): HeldOrder {
  const [held, setHeld] = useState<Held | null>(null);
  const latest = useRef<Held>({ names: [], bad: new Set() });
  const sorted = worstFirst(all);
  const bad = sorted.filter(needsAttention).map(({ name }) => name);
  latest.current = { names: sorted.map(({ name }) => name), bad: new Set(bad) };
  return {
    cards: held === null ? sorted : inOrder(sorted, held.names),
    newAbove: held === null ? 0 : bad.filter((name) => !held.bad.has(name)).length,
    hold: () => setHeld((now) => now ?? latest.current),
    release: () => setHeld(null),
  };
}

/** Sorts ensembles in the order of `names`; those not in `names` come last. */
export function inOrder(cards: readonly EnsembleCard[], names: readonly string[]): EnsembleCard[] {
  const place = ({ name }: EnsembleCard): number => {
    const at = names.indexOf(name);
    return at < 0 ? names.length : at;
  };
  return cards.toSorted((a, b) => place(a) - place(b));
}
