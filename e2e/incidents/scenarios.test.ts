// @module-tag ci
// Each file in scenarios/ has a script, and below it what the three pages show. Regenerate them with `--update`.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { SetUp } from '../../packages/sim/test/observer/set-up.ts';
import { faultsOf } from './check-pages.ts';
import { type Pages, type Row, readPages } from './pages.ts';
import { runScript } from './run-script.ts';

const DIRECTORY = join(import.meta.dirname, 'scenarios');
const SEPARATOR = '----\n';
const STOCK: SetUp = {
  voters: 3,
  observers: 0,
  version: '3.9.6',
  whitelist: ['srvr'],
  polled: [1, 2, 3],
  pollsAll: true,
  hasPublishedPorts: false,
  roundTripMs: 0,
  hasSessions: true,
  hasProbe: false,
  pauseMs: 0,
  faults: 'ensemble',
};

beforeAll(() => void vi.stubEnv('TZ', 'UTC'));
afterAll(() => void vi.unstubAllEnvs());

const lineOf = ({ atMs, text }: Row): string => `${new Date(atMs).toISOString().slice(11, 21)}  ${text}`;
const findingLine = ({ sinceMs: atMs, level, text }: Pages['findings'][number]): string =>
  lineOf({ atMs, text: `${level}: ${text}` });
const endedLines = (ended: Pages['ended']): string[] =>
  [...Map.groupBy(ended, ({ how }) => how)].map(([how, { length }]) => `${length} ${how}`);
const section = (title: string, lines: readonly string[]): string =>
  [title, ...(lines.length === 0 ? ['(nothing)'] : lines).map((line) => `  ${line}`), ''].join('\n');

it.each(readdirSync(DIRECTORY))('shows the pages of %s', async (name) => {
  const file = join(DIRECTORY, name);
  const [head = ''] = readFileSync(file, 'utf8').split(SEPARATOR);
  const script = head.split('\n').filter((line) => /^\d/.test(line));
  const shown: string[] = [];
  const setUp = head.includes(' connect ') ? { ...STOCK, whitelist: ['srvr', 'mntr'] } : STOCK;
  await runScript(1, setUp, script, async (dashboard, performance, act) => {
    if (act !== 'look' && act !== 'check') return;
    const nowMs = performance.stage.machine.wallMs();
    expect.soft(faultsOf(await readPages(dashboard, nowMs, 'any'), dashboard, performance)).toEqual([]);
    if (act === 'check') return;
    const { banner, failover, activity, sessions, ended, health, findings } = await readPages(
      dashboard,
      nowMs,
    );
    shown.push(
      (banner === null ? '' : section('Banner', [banner])) +
        section('Failover', failover.map(lineOf)) +
        section('Activity', [...activity, ...sessions].sort((a, b) => a.atMs - b.atMs).map(lineOf)) +
        section('Health', [...health, ...findings.map(findingLine)]) +
        (ended.length === 0 ? '' : section('Ended sessions', endedLines(ended))) +
        (performance.alerts.length === 0
          ? ''
          : section('Alerts', [...new Set(performance.alerts.map(({ text }) => text))])),
    );
  });
  await expect([head, ...shown].join(SEPARATOR)).toMatchFileSnapshot(file);
});
