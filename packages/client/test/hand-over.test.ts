import { ErrorCode } from '@vivarium/jute';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { measureHandOver } from '../src/hand-over.ts';
import { Transaction } from '../src/transaction.ts';
import { ZooKeeperError } from '../src/zookeeper-error.ts';
import { Rig } from './recipes/rig.ts';

let rig: Rig;
beforeEach(async () => {
  rig = await Rig.start();
});
afterEach(() => rig.end());

it('stops measuring a handover when the session ends', async () => {
  const client = await rig.client();
  await expect(measureHandOver(client, () => client.close())).rejects.toMatchObject({
    codeName: 'SESSIONEXPIRED',
  });
});

it('lets the event loop run while the client throttles the requests that measure a handover', async () => {
  const client = await rig.client();
  const throttle = async () => {
    const commit = vi
      .spyOn(Transaction.prototype, 'commit')
      .mockRejectedValue(new ZooKeeperError(ErrorCode.throttledOp));
    setImmediate(() => {
      commit.mockRestore();
      void client.close();
    });
  };
  await expect(measureHandOver(client, throttle)).rejects.toMatchObject({ codeName: 'SESSIONEXPIRED' });
});
