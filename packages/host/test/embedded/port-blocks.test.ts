// @module-tag may-repeat: another process may take a port
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { EmbeddedEnsemble } from '../../src/embedded/embedded-ensemble.ts';
import { lineLogger } from '../../src/server/logger.ts';

const ENSEMBLES = 60;

it('gives different ports to ensembles that have not opened theirs yet', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'port-blocks-'));
  const options = { size: null, anyPorts: true, logger: lineLogger(() => undefined) };
  const ensembles: EmbeddedEnsemble[] = [];
  try {
    for (let at = 0; at < ENSEMBLES; at += 1)
      ensembles.push(await EmbeddedEnsemble.prepare({ ...options, dataDir: join(folder, `${at}`) }));
    const ports = ensembles
      .flatMap(({ members }) => members)
      .flatMap(({ clientPort, quorumPort, electionPort }) => [clientPort, quorumPort, electionPort]);
    expect(new Set(ports).size).toBe(ports.length);
  } finally {
    await Promise.all(ensembles.map((ensemble) => ensemble.stop()));
    rmSync(folder, { recursive: true });
  }
});
