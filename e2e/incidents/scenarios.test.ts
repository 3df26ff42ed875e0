// @module-tag ci
// Each file in scenarios/ has a script, and below it what the three pages show. Regenerate them with `--update`.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { SetUp } from '../../packages/sim/test/observer/set-up.ts';
import { contradictions, falsehoods } from './check-pages.ts';
import { type Row, readPages } from './pages.ts';
import { playScript } from './play-script.ts';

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
const section = (title: string, lines: readonly string[]): string =>
  [title, ...(lines.length === 0 ? ['(nothing)'] : lines).map((line) => `  ${line}`), ''].join('\n');

it.each(readdirSync(DIRECTORY))('shows the pages of %s', async (name) => {
  const file = join(DIRECTORY, name);
  const [head = ''] = readFileSync(file, 'utf8').split(SEPARATOR);
  const script = head.split('\n').filter((line) => /^\d/.test(line));
  const shown: string[] = [];
  await playScript(1, STOCK, script, (dashboard, performance, act) => {
    if (act !== 'look') return;
    const nowMs = performance.stage.machine.wallMs();
    const { failover, activity, health } = readPages(dashboard, nowMs);
    shown.push(
      section('Failover', failover.map(lineOf)) +
        section('Activity', activity.map(lineOf)) +
        section('Health', health),
    );
    expect.soft(contradictions(readPages(dashboard, nowMs, 'any'), nowMs)).toEqual([]);
    expect.soft(falsehoods([...dashboard.log.outages.values()], performance)).toEqual([]);
  });
  await expect([head, ...shown].join(SEPARATOR)).toMatchFileSnapshot(file);
});
