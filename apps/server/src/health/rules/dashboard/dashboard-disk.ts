import { bytes, plain } from '@vivarium/base';
import { defineRule } from '../../engine/rule.ts';
import { freeSpace } from '../../facts/free-space.ts';
import { localize } from './localize.ts';

const MIB = 1_048_576;
/** With less, the undo record of one large znode does not fit. */
const FULL_BYTES = 2 * MIB;

export const dashboardDisk = defineRule({
  id: 'dashboard-disk',
  area: null,
  level: 'soon',
  title: localize((t) => t.title),
  when: 'free space for the dashboard’s data directory is below the limit, in MiB; Critical below 2 MiB',
  limit: 100,
  isAboutDashboard: true,
  needs: { freeSpace },
  check({ freeSpace: { freeBytes } }, { limit }) {
    if (freeBytes === null) return { isUnused: true };
    if (freeBytes >= limit * MIB)
      return { summary: plain(bytes(freeBytes)), summaryLimit: plain(`≥ ${bytes(limit * MIB)}`) };
    const isFull = freeBytes < FULL_BYTES;
    return {
      findings: [
        {
          subject: { kind: 'ensemble', name: 'Vivarium' },
          level: isFull ? 'now' : 'soon',
          value: Math.floor(freeBytes / MIB),
          texts: localize((t) => t.found(freeBytes, isFull)),
        },
      ],
    };
  },
});
