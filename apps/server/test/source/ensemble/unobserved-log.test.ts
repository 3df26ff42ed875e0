import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EMPTY_VIEW, SPANS_KEPT, type UnobservedSpan } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { UnobservedLog } from '../../../src/source/ensemble/past/unobserved-log.ts';
import { EnsembleViewModel } from '../../../src/source/ensemble/views/view-model.ts';

const STOP_MS = 900;

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'vivarium-unobserved-'));
});
afterEach(() => rm(directory, { recursive: true }));

function span(sinceMs: number, untilMs: number | null, hadElection: boolean | null = null): UnobservedSpan {
  return { sinceMs, untilMs, hadElection, hadWrites: false };
}

/** Simulates a run whose view has these lists of spans in turn. Returns the spans that its pages get in the end. */
async function run(...lists: UnobservedSpan[][]): Promise<UnobservedSpan[] | undefined> {
  const log = await UnobservedLog.open(directory);
  const viewModel = new EnsembleViewModel(
    { label: '', embedded: false, pollIntervalMs: 100 },
    0,
    {},
    log.earlier,
  );
  for (const unobserved of lists)
    for (const each of [log, viewModel]) each.update({ ...EMPTY_VIEW, unobserved });
  await log.close(STOP_MS);
  return viewModel.standing().unobserved;
}

it('shows the unobserved times of earlier runs as they were last corrected', async () => {
  await run([span(1, null)], [span(1, 2)], [span(1, 2, false)]);
  expect(await run([span(3, null)])).toEqual([span(1, 2, false), span(3, null)]);
  expect(await run()).toEqual([span(1, 2, false), span(3, STOP_MS)]);
});

it('does not store an unobserved time that the fold has withdrawn', async () => {
  await run([span(1, null)], []);
  expect(await run()).toBeUndefined();
});

it('keeps only the latest unobserved times', async () => {
  const spans = Array.from({ length: SPANS_KEPT + 2 }, (_, index) => span(index, index + 1));
  await run(spans.slice(0, 5));
  expect(await run(spans.slice(5))).toEqual(spans.slice(2));
  expect((await UnobservedLog.open(directory)).earlier).toEqual(spans.slice(2));
});

it('shows the unobserved times of this run if their file cannot be read', async () => {
  await mkdir(join(directory, 'unobserved.json'));
  expect(await run([span(1, 2)])).toEqual([span(1, 2)]);
});
