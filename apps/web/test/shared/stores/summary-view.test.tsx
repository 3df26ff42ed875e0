// @vitest-environment happy-dom
import type { EnsembleView, EventView } from '@vivarium/contract';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';
import { SummaryView } from '../../../src/shared/stores/summary-view.ts';

const read = vi.fn(async () => {});
let stops: (() => void)[];

const write = (path: string) => changeEmitter.emit({ kind: 'event', event: { path } as EventView });
const watchWith = (watchKind: string) =>
  streamStore.set({ ...streamStore.get(), ensemble: { watchKind } as EnsembleView });

async function readsIn(seconds: number, eachSecond = () => {}): Promise<number> {
  read.mockClear();
  for (let index = 0; index < seconds; index += 1) {
    eachSecond();
    await vi.advanceTimersByTimeAsync(1_000);
  }
  return read.mock.calls.length;
}

beforeEach(async () => {
  vi.useFakeTimers();
  watchWith('recursive watch');
  const view = new SummaryView(read.mockReset());
  stops = [
    view.follow({ intervalMs: 15_000 }),
    view.follow({
      intervalMs: 10_000,
      isUrgent: (change) => change.kind === 'event' && change.event.path === '/shown',
    }),
  ];
  await readsIn(25);
});
afterEach(() => {
  for (const stop of stops) stop();
});

it('reads a quiet summary once a minute for all its readers, and never after the last has left', async () => {
  expect(await readsIn(180)).toBe(3);
  for (const stop of stops) stop();
  expect(await readsIn(180, () => write('/shown'))).toBe(0);
});

it('reads a summary within a second of an urgent or a missed change, and at its interval after others', async () => {
  expect(await readsIn(60, () => write('/other'))).toBe(6);
  expect(await readsIn(1, () => write('/shown'))).toBe(1);
  expect(await readsIn(1, () => changeEmitter.emit({ kind: 'reread' }))).toBe(1);
});

it.each([
  ['its reads fail', () => read.mockRejectedValue(new Error('lost'))],
  ['the stream does not report all changes', () => watchWith('one-shot watches')],
])('polls a summary while %s', async (_, begin) => {
  begin();
  await readsIn(60);
  expect(await readsIn(60)).toBe(6);
});
