import { ConfigError } from '@vivarium/config';
import { REASON_MIN } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { nullIf } from '@vivarium/platform';
import { FaultError } from '@vivarium/server';
import type { Transport } from './command-api.ts';

/** An unlock lasts 15 minutes, and an approval may take 30. */
const RENEW_MS = 600_000;

/** @throws ConfigError */
export function checkUnlockReason(reason: string | undefined): void {
  if (reason !== undefined && reason.trim().length < REASON_MIN)
    throw new ConfigError(`--unlock: the reason must have at least ${REASON_MIN} characters`);
}

/**
 * Unlocks a locked ensemble for `run`, which must keep calling `renew`. Without a reason, it only calls `run`. It ends
 * only its own unlocks, because another command may be writing with the same token.
 */
export async function whileUnlocked<Result>(
  api: Transport,
  reason: string | undefined,
  ticket: string | undefined,
  run: (renew?: () => Promise<void>) => Promise<Result>,
): Promise<Result> {
  if (reason === undefined) return run();
  const { mode, connection: name } = await api.get('GET /api/guard');
  if (mode !== 'locked') return run();
  let dueMs = 0;
  let unlockIds: string[] = [];
  const unlock = async (): Promise<void> => {
    if (performance.now() < dueMs) return;
    dueMs = performance.now() + RENEW_MS;
    const { unlockId = '' } = await api.post('POST /api/guard', {
      action: 'unlock',
      name,
      reason,
      ticket: ticket ?? '',
    });
    // Any unlock before the previous one has expired.
    unlockIds = [...unlockIds.slice(-1), unlockId];
  };
  // Neither failure may hide the result of the job. An unlock that cannot be ended expires.
  const ignore = nullIf(FaultError, StartError);
  await unlock();
  try {
    return await run(async () => void (await unlock().catch(ignore)));
  } finally {
    await api.post('POST /api/guard', { action: 'lock', unlockIds }).catch(ignore);
  }
}

/** Explains why a command has stopped after its preview. */
export const lockedLine = (connection: string): string =>
  `${connection} is locked. This is only a preview. To write, add --unlock "REASON".`;
