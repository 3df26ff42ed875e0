import { type RefObject, useEffect, useMemo, useState } from 'react';
import type { Row } from '../../shared/stores/loaded-node.ts';

/**
 * Returns a key that changes when a branch above the cursor loads, which can push the cursor out of view.
 * The key stops changing once the user scrolls or uses the tree, until the cursor moves.
 */
export function useLoadingAbove(
  list: RefObject<HTMLElement | null>,
  rows: readonly Row[],
  cursor: string,
  cursorAt: number,
): string {
  const key = useMemo(
    () =>
      rows
        .filter(({ kind }, index) => kind === 'loading' && index < cursorAt)
        .map(({ path }) => path)
        .join('\0'),
    [rows, cursorAt],
  );
  const [frozen, setFrozen] = useState<{ readonly cursor: string; readonly key: string } | null>(null);
  if (frozen !== null && frozen.cursor !== cursor) setFrozen(null);
  useEffect(() => {
    const listeners = new AbortController();
    const freeze = (): void => setFrozen((current) => current ?? { cursor, key });
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      list.current?.parentElement?.addEventListener(type, freeze, {
        passive: true,
        signal: listeners.signal,
      });
    return () => listeners.abort();
  }, [list, cursor, key]);
  return frozen?.key ?? key;
}
