import { useEffect, useState } from 'react';

/** Debounce delay, ms, so that holding an arrow key in the tree does not send a request for each node. */
const SETTLE_MS = 400;

/** Returns `value`, debounced. Used for expensive requests that read the whole history. */
export function useSettled<T>(value: T): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}
