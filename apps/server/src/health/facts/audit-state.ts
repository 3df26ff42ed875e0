import { isSystemError } from '@vivarium/platform';
import { FaultError } from '../../base/faults.ts';
import type { Collector } from '../engine/collector.ts';
import { readDiskState } from './disk-state.ts';

const EVERY_MS = 60_000;

/** Whether audit records can be written. */
export const canAudit: Collector<boolean> = {
  name: 'audit-log',
  cost: 'none',
  open({ audit, dataDir }) {
    let openedMs: number | null = null;
    return {
      everyMs: EVERY_MS,
      async read(round) {
        const { nowMs } = round;
        openedMs ??= nowMs;
        try {
          // The log has just been opened at the start, and checking it would create its file.
          if (nowMs - openedMs >= EVERY_MS) await audit.check();
          // `audit.check()` writes zero bytes, and so succeeds even on a full disk.
          return { value: (await readDiskState(dataDir, round)).bavail > 0 };
        } catch (error) {
          if (!(error instanceof FaultError || isSystemError(error))) throw error;
          return { value: false };
        }
      },
    };
  },
};
