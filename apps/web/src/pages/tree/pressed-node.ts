import type { QueryClient } from '@tanstack/react-query';
import { readNodeAhead } from '../../shared/stores/node-query.ts';
import { znodes } from '../../shared/stores/znodes.ts';
import { holdForValue } from './node/value-typing.ts';

/** Longest time from a press for which its click waits for the znode, ms. A mouse button is down for longer. */
const WAIT_MS = 40;

interface Press {
  readonly path: string;
  /** Aborted when the click need not wait for the znode any longer. */
  readonly arrival: AbortSignal;
  /** Aborted when the pane shows another znode. */
  readonly shown: AbortController;
  isClicked: boolean;
}

let pressed: Press | null = null;

/** Reads a znode while the button is down on its row. The click that follows takes the result over. */
export function pressNode(queries: QueryClient, path: string): void {
  const waiting = new AbortController();
  const end = (): void => waiting.abort();
  const press: Press = { path, arrival: waiting.signal, shown: new AbortController(), isClicked: false };
  pressed?.shown.abort();
  pressed = press;
  const release = readNodeAhead(queries, path, end);
  // The page can show a value that the stream has sent at once.
  if (znodes.get(path)?.text) end();
  setTimeout(end, WAIT_MS);
  // The next input is meant for the clicked znode, although the pane may still show the previous one.
  const onNextPress = (event: MouseEvent): void => {
    if (press.isClicked && event.target instanceof Element && event.target.closest('[role=tabpanel]')) {
      event.preventDefault();
      event.stopPropagation();
      holdForValue(path, { x: event.clientX, y: event.clientY });
    }
    end();
  };
  addEventListener('keydown', end, { capture: true, signal: waiting.signal });
  addEventListener('mousedown', onNextPress, { capture: true, signal: press.shown.signal });
  addEventListener('mouseup', () => afterArrival(press, () => setTimeout(release)), {
    once: true,
    capture: true,
  });
}

/** Calls `open` once a pressed znode has arrived or is slow to, so that a tap renders the page once instead of twice. */
export function afterPress(path: string, open: () => Promise<void>): void {
  const press = pressed;
  if (press?.path !== path || press.shown.signal.aborted) return void open();
  press.isClicked = true;
  // The znode's pane may not be on the page at all, as beside the results of a search.
  afterArrival(press, () => void open().finally(() => requestAnimationFrame(() => press.shown.abort())));
}

/** Reports the znode that the pane has rendered. Clicks in the pane then reach their own targets again. */
export function noteShown(path: string): void {
  if (pressed?.path === path) pressed.shown.abort();
}

function afterArrival({ arrival }: Press, run: () => void): void {
  if (arrival.aborted) run();
  else arrival.addEventListener('abort', run);
}
