import { setTimeout as delay } from 'node:timers/promises';
import type { BackupsView } from '@vivarium/contract';
import { ms, type Outcomes } from './outcome.ts';
import { cpuSeconds, type Stage } from './stage.ts';

const BACKUP_MS = 15_000;
const LOOK_MS = 200;
const LOOKS_MAX = 3_000;

/** Measures a backup from the tap, from the request until it is verified. */
export async function measureBackup({ vivarium }: Stage, outcomes: Outcomes): Promise<void> {
  const headers = {
    cookie: vivarium.cookieHeader(),
    origin: vivarium.origin,
    'content-type': 'application/json',
  };
  const ask = async (path: string, init: RequestInit = {}) =>
    (await (
      await fetch(`${vivarium.origin}/api/backups${path}`, { headers, ...init })
    ).json()) as BackupsView;
  const [startedMs, cpuBefore] = [performance.now(), cpuSeconds(vivarium.process.pid)];
  let view = await ask('/start', { method: 'POST', body: JSON.stringify({ source: 'tap' }) });
  for (let looks = 0; view.running !== null && looks < LOOKS_MAX; looks += 1) {
    await delay(LOOK_MS);
    view = await ask('');
  }
  const tookMs = performance.now() - startedMs;
  const [made] = view.backups;
  if (made?.state !== 'verified') throw new Error(`no verified backup: ${view.lastFailure?.problem.text.en}`);
  const cpuMs = (cpuSeconds(vivarium.process.pid) - cpuBefore) * 1_000;
  outcomes.add({
    name: `${made.znodes?.toLocaleString('en-US')} znodes, a verified backup from the tap`,
    reach: `<= ${ms(BACKUP_MS)}`,
    figure: `${ms(tookMs)}, CPU time ${ms(cpuMs)}, ${Math.round(made.bytes / 1_048_576)} MiB`,
    isReached: tookMs <= BACKUP_MS,
  });
}
