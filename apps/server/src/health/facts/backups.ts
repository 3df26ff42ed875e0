import type { BackupHealth } from '../../backups/backup-service.ts';
import type { Collector } from '../engine/collector.ts';

/** The state of the scheduled backups; `standing` is null without a schedule. */
export const backups: Collector<{ readonly standing: BackupHealth | null }> = {
  name: 'backups',
  cost: 'none',
  open: (deps) => ({ everyMs: 1_000, read: () => ({ value: { standing: deps.backups?.health ?? null } }) }),
};
