import { useEffect, useState } from 'react';
import { getTypingDelay } from '../keyboard/typing-delay.ts';

/** Delay between typing and asking the server, ms. */
const TYPING_MS = 150;
/** Delay before a request that reads the whole history, ms, so that a held arrow key does not send one for each znode. */
export const BROWSING_MS = 400;

/** Returns `value` once no key has been pressed for `delayMs`. */
export function useDebounced<T>(value: T, delayMs: number = TYPING_MS): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), getTypingDelay(delayMs));
    return () => clearTimeout(timer);
  }, [value, delayMs]);
  return settled;
}
