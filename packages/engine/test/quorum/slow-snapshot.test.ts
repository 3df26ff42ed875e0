import type { Zxid } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { LearnerHandler } from '../../src/quorum/zab/learner-handler.ts';
import { packet } from '../../src/quorum/zab/packets.ts';
import type { RolePorts, SnapshotStream } from '../../src/quorum/zab/role-ports.ts';

const LINK = 2;
const INIT_LIMIT_MS = 10_000;

it('keeps a learner whose snapshot takes longer than initLimit, until it stops reading', () => {
  const times = { tickTimeMs: 1_000, initLimitTicks: INIT_LIMIT_MS / 1_000, syncLimitTicks: 5 };
  const ports = { identity: { times }, send: () => undefined, sendRaw: () => undefined };
  const handler = new LearnerHandler(LINK, { monotonicMs: 0, wallMs: 0 }, ports as unknown as RolePorts);
  const endless: SnapshotStream = {
    zxid: 5 as Zxid,
    next: () => ({ bytes: new Uint8Array(1), last: false }),
    cancel: () => undefined,
  };
  handler.startSnapshot(endless);
  const lastMs = 6 * INIT_LIMIT_MS;
  for (let nowMs = 0; nowMs <= lastMs; nowMs += INIT_LIMIT_MS) {
    expect(handler.lapseAt(nowMs, 0)).toBeNull();
    handler.snapshotTaken(nowMs, new Uint8Array(1), packet(10, 0 as Zxid));
  }
  expect(handler.lapseAt(lastMs + INIT_LIMIT_MS, 0)).toBeNull();
  expect(handler.lapseAt(lastMs + INIT_LIMIT_MS + 1, 0)).toEqual({
    code: 'learnerSilent',
    limit: 'initLimit',
  });
});
