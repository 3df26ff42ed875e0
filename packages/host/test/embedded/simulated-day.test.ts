import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ByteWriter, OpCode, requestHeader, setDataRequest } from '@vivarium/jute';
import { afterEach, expect, it } from 'vitest';
import { memberFolder } from '../../src/embedded/layout.ts';
import { storageFolders } from '../../src/storage/data-directory.ts';
import { purgeDirectory } from '../../src/storage/purge-directory.ts';
import { endEnsembles, newFolder, startEnsemble } from './ensemble-fixture.ts';

/** Simulated duration. `npm run release-check` sets it to 24. The number of writes and snapCount scale with it. */
const HOURS = Number(process.env.VIVARIUM_DAY_HOURS ?? 0.1);
const PART_OF_DAY = HOURS / 24;
const SNAP_COUNT = Math.round(100_000 * PART_OF_DAY);
/** Assumes 18 writes per second, the combined rate of the demo clients and the dashboard's periodic test writes. */
const WRITES_BETWEEN_PURGES = 18 * 3_600 * PART_OF_DAY;
const KEPT = 3;
const WINDOW = 250;
const DATA_BYTES = 550;
/** Upper bound for the size of a log entry: its data plus 100 bytes of overhead. */
const ENTRY_BYTES = DATA_BYTES + 100;
/** Maximum number of snapshots on disk: those that a purge keeps, plus one that the member may be writing. */
const SNAPSHOTS_MAX = KEPT + 1;
/**
 * Upper bound for the total size of the logs that are kept: one log per snapshot, plus the log that starts before the
 * oldest snapshot.
 */
const LOGS_MAX_BYTES = (SNAPSHOTS_MAX + 1) * SNAP_COUNT * ENTRY_BYTES;
const ZNODES = 200;
const SNAPSHOTS_MAX_BYTES = SNAPSHOTS_MAX * ZNODES * ENTRY_BYTES;
/** Space preallocated at the end of the newest log, and in the prepared next log. */
const PREALLOCATED_KIB = 64;

afterEach(endEnsembles);

function setFrame(path: string): Buffer {
  const writer = new ByteWriter();
  requestHeader.write(writer, { xid: 1, type: OpCode.setData });
  setDataRequest.write(writer, { path, data: new Uint8Array(DATA_BYTES), version: -1 });
  return Buffer.from(writer.copy());
}

it(`keeps the folder of an embedded member small for ${HOURS} simulated hours of the demo`, async () => {
  const folder = newFolder();
  const ensemble = await startEnsemble(
    folder,
    { voters: 1, observers: 0 },
    { snapCount: `${SNAP_COUNT}`, preAllocSize: `${PREALLOCATED_KIB}` },
  );
  const client = await ensemble.client(1);
  for (let n = 0; n < ZNODES; n++) expect(await client.create(`/c${n}`, '')).toBe(0);
  const frames = Array.from({ length: ZNODES }, (_, n) => setFrame(`/c${n}`));
  const dataDir = memberFolder(folder, 1);
  const folders = storageFolders(dataDir, dataDir);
  let mostBytes = 0;
  for (let purge = 0; purge < 24; purge++) {
    for (let written = 0; written < WRITES_BETWEEN_PURGES; written += WINDOW) {
      client.socket.cork();
      for (let n = 0; n < WINDOW; n++) client.frame(frames[n % frames.length] as Buffer);
      client.socket.uncork();
      const codes = new Set<number | undefined>();
      for (let n = 0; n < WINDOW; n++) codes.add((await client.next())?.readInt32BE(12));
      expect([...codes]).toEqual([0]);
    }
    await purgeDirectory(folders, KEPT);
    const sizes = readdirSync(folders.logDirectory).map(
      (name) => statSync(join(folders.logDirectory, name), { throwIfNoEntry: false })?.size ?? 0,
    );
    mostBytes = Math.max(
      mostBytes,
      sizes.reduce((sum, size) => sum + size),
    );
  }
  expect(mostBytes).toBeLessThan(LOGS_MAX_BYTES + SNAPSHOTS_MAX_BYTES + 2 * PREALLOCATED_KIB * 1_024);
  expect(24 * WRITES_BETWEEN_PURGES * DATA_BYTES).toBeGreaterThan(2 * LOGS_MAX_BYTES);
}, 900_000);
