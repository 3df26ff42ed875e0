import { useEffect, useState } from 'react';

/** Returns whether `item` was reached with an arrow key that is still held. Drawing it would only delay the next one. */
export function useIsSkimmed(item: string): boolean {
  const [heldOn, setHeldOn] = useState<string | null>(null);
  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal, capture: true };
    const onKeyDown = ({ repeat, key }: KeyboardEvent): void =>
      setHeldOn((first) => (repeat && key.startsWith('Arrow') ? (first ?? item) : null));
    addEventListener('keydown', onKeyDown, options);
    for (const type of ['keyup', 'blur', 'pointerdown'])
      addEventListener(type, () => setHeldOn(null), options);
    return () => listening.abort();
  }, [item]);
  return heldOn !== null && heldOn !== item;
}
