import { useEffect, useState } from 'react';

/** Debounce delay between typing and querying the server, ms. */
const PAUSE_MS = 150;

/** Returns `value`, debounced by `PAUSE_MS`. */
export function useSettled(value: string): string {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}
