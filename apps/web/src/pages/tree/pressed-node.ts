import type { QueryClient } from '@tanstack/react-query';
import { readNodeAhead } from '../../shared/stores/node-query.ts';
import { znodes } from '../../shared/stores/znodes.ts';

/** Longest time from a press for which its click waits for the znode, ms. A mouse button is down for longer. */
const WAIT_MS = 40;

let pressed: { readonly path: string; readonly arrival: AbortSignal } | null = null;

/** Reads a znode while the button is down on its row. The click that follows takes the result over. */
export function pressNode(queries: QueryClient, path: string): void {
  const waiting = new AbortController();
  const end = (): void => waiting.abort();
  pressed = { path, arrival: waiting.signal };
  const release = readNodeAhead(queries, path, end);
  // The page can show a value that the stream has sent at once.
  if (znodes.get(path)?.text) end();
  setTimeout(end, WAIT_MS);
  // The next input is meant for the clicked znode.
  for (const type of ['keydown', 'pointerdown'])
    addEventListener(type, end, { capture: true, signal: waiting.signal });
  addEventListener('mouseup', () => afterPress(path, () => setTimeout(release)), {
    once: true,
    capture: true,
  });
}

/** Calls `open` once a pressed znode has arrived or is slow to, so that a tap renders the page once instead of twice. */
export function afterPress(path: string, open: () => void): void {
  if (pressed?.path !== path || pressed.arrival.aborted) open();
  else pressed.arrival.addEventListener('abort', open);
}
