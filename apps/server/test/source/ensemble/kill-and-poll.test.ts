import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { EmbeddedEnsemble, lineLogger } from '@vivarium/host';
import { askFourLetterWord } from '@vivarium/observe';
import { expect, it } from 'vitest';
import { embeddedWatch } from '../../../src/source/ensemble/settings/watch-settings.ts';
import { watchEnsemble } from '../../../src/source/ensemble/watch-ensemble.ts';
import { StreamHub } from '../../../src/stream/hub.ts';

it('names the kill as the cause of a failover, even if a poll of the leader fails at once', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-kill-'));
  const size = { voters: 3, observers: 0 };
  const logger = lineLogger(() => undefined);
  const ensemble = await EmbeddedEnsemble.prepare({ dataDir, size, anyPorts: true, logger });
  let doomed: number | null = null;
  const watch = await watchEnsemble(
    embeddedWatch(ensemble, join(dataDir, 'history')),
    new StreamHub(Date.now),
    Date.now,
    async (at, word) => {
      const member = ensemble.members.find(({ clientPort }) => clientPort === at.port);
      if (word !== 'srvr' || member?.sid !== doomed) return askFourLetterWord(at, word);
      doomed = null;
      void ensemble.kill(member.sid);
      await setImmediate();
      return { outcome: 'refused', reason: { code: 'otherProgram', at: `${at.host}:${at.port}` } };
    },
  );
  try {
    await ensemble.start();
    const newest = () => watch.status.viewModel.current.failovers.at(-1);
    await expect.poll(() => newest()?.state).toBe('ended');
    const { id, toLeader } = newest() ?? { id: 0, toLeader: null };
    doomed = toLeader;
    await expect.poll(() => newest()?.id).toBeGreaterThan(id);
    expect(watch.status.viewModel.current.failovers.find((each) => each.id > id)?.cause).toMatchObject({
      kind: 'killed',
      member: toLeader,
    });
  } finally {
    await watch.close();
    await ensemble.stop();
    await rm(dataDir, { recursive: true });
  }
});
