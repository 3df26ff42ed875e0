// @vitest-environment happy-dom
import { QueryClient } from '@tanstack/react-query';
import { afterEach, expect, it, vi } from 'vitest';
import { LiveDrawing } from '../../../src/pages/overview/drawing/live-drawing.ts';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';

const before = streamStore.get();
afterEach(() => {
  vi.unstubAllGlobals();
  streamStore.set(before);
});

function serve(name: string, readAtMs: number): void {
  const root = { path: '/', stat: null, total: 1, rows: [{ name, stat: null }], more: false, readAtMs };
  vi.stubGlobal('fetch', async () => Response.json({ pages: [root] }));
}

const drawn = ({ tree }: LiveDrawing) => tree.drawing.get()?.placed.map(({ branch }) => branch.id);

it('a return to the Overview shows the last drawing with its time, until it has been read again', async () => {
  const queries = new QueryClient();
  serve('old', 7);
  const first = LiveDrawing.of(queries);
  const hide = first.show(() => false);
  await first.tree.fit({ size: { width: 900, height: 600 }, cards: new Map(), preferred: [] });
  hide();
  serve('new', 8);
  const second = LiveDrawing.of(queries);
  const hideAgain = second.show(() => false);
  expect([drawn(second), second.asOfMs.get()]).toEqual([['/', '/old'], 7]);
  await new Promise<void>((resolve) => second.asOfMs.subscribe(resolve));
  expect([drawn(second), second.asOfMs.get()]).toEqual([['/', '/new'], null]);
  hideAgain();
});

it('a drawing that could not be read again keeps its time for the next visit', async () => {
  serve('old', 7);
  const drawing = LiveDrawing.of(new QueryClient());
  const hide = drawing.show(() => false);
  await drawing.tree.fit({ size: { width: 900, height: 600 }, cards: new Map(), preferred: [] });
  hide();
  streamStore.set({ ...before, link: { state: 'live' } });
  vi.stubGlobal('fetch', () => Promise.reject(new Error('failed')));
  const hideAgain = drawing.show(() => false);
  await new Promise<void>((resolve) => drawing.asOfMs.subscribe(resolve));
  hideAgain();
  expect([drawn(drawing), drawing.asOfMs.get()]).toEqual([['/', '///failed', '/old'], 7]);
});
