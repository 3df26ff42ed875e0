// The files in incident-files/ are named after their format's version. Keep them as they are, and add one for each new version.

import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { FindingsFile } from '../../apps/server/src/health/engine/findings-file.ts';
import { EventLog } from '../../apps/server/src/history/activity/store/event-log.ts';
import { OwnSessions } from '../../apps/server/src/source/connection/own-sessions.ts';
import { storeOwnSessions } from '../../apps/server/src/source/connection/own-sessions-file.ts';
import { FailoverLog } from '../../apps/server/src/source/ensemble/past/failover-log.ts';
import { EnsembleViewModel } from '../../apps/server/src/source/ensemble/views/view-model.ts';
import { onFileProblem } from '../../apps/server/src/storage/files/data-file.ts';

/** Two minutes after the files' run began. */
const wallMs = (): number => Date.UTC(2026, 0, 1, 12, 2);

/** Returns a directory with one stored file. The test fails if Vivarium reports a problem with it. */
function directoryWith(name: string, version: number, extension = 'json'): string {
  const directory = mkdtempSync(join(tmpdir(), 'vivarium-stored-'));
  const stored = join(import.meta.dirname, 'incident-files', `${name}-${version}.${extension}`);
  copyFileSync(stored, join(directory, `${name}.${extension}`));
  const problems: string[] = [];
  const stop = onFileProblem(directory, ({ message }) => problems.push(message));
  onTestFinished(() => {
    stop();
    rmSync(directory, { recursive: true });
    expect(problems).toEqual([]);
  });
  return directory;
}

it('continues the outage in version 1 of open-outage.json', async () => {
  const earlier = (await FailoverLog.open(directoryWith('open-outage', 1), wallMs)).restore({});
  expect(earlier.interrupted).toMatchObject({
    untilMs: Date.UTC(2026, 0, 1, 12, 0, 24),
    addresses: { 1: 'm1:2181' },
  });
  const model = new EnsembleViewModel(
    { label: '', embedded: false, pollIntervalMs: 1_000 },
    wallMs(),
    earlier,
  );
  expect(model.view().failovers).toMatchObject([
    { id: 1, state: 'running', fromLeader: 3, cause: { kind: 'quorumLost', members: [1, 2] } },
  ]);
});

it('keeps the starts and the stalls in version 1 of findings.json', async () => {
  const { earlierStarts, stalls } = await FindingsFile.open(directoryWith('findings', 1), wallMs);
  expect(earlierStarts).toContainEqual({
    rule: 'slow-disk',
    key: 'm3',
    sinceMs: Date.UTC(2026, 0, 1, 12, 1, 1),
  });
  expect(stalls.noticed).toMatchObject([
    { kind: 'request', ms: 20_000 },
    { kind: 'fsync', ms: 20_000, member: { address: 'm3:2181' } },
  ]);
  expect(stalls.maxima['fsync m3:2181']).toBe(20_000);
});

it('knows the sessions in version 1 of own-sessions.json', async () => {
  const own = new OwnSessions();
  await storeOwnSessions(own, directoryWith('own-sessions', 1));
  expect(own.has(0xff00_0000_0000_0001n)).toBe(true);
  expect(own.expired).toMatchObject([{ id: 0xff00_0000_0000_0001n }]);
});

it('keeps the lines of version 2 in events.jsonl, and adds lines of version 3', async () => {
  const directory = directoryWith('events', 2, 'jsonl');
  const text = () => readFileSync(join(directory, 'events.jsonl'), 'utf8');
  const before = text();
  const log = await EventLog.open(directory, wallMs);
  expect(log.events).toHaveLength(before.trim().split('\n').length);
  log.add({ kind: 'listedOwners', owners: [] });
  await log.close();
  expect(text()).toBe(`${before}{"v":3,"atMs":${wallMs()},"kind":"listedOwners","owners":[]}\n`);
});
