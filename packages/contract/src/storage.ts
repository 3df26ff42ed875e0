import Type, { type Static } from 'typebox';
import { closed } from './scalars.ts';

const bytes = Type.Number({ minimum: 0 });

/** Disk space that the data folder occupies, in bytes. */
export const storageView = Type.Object(
  {
    folder: Type.String(),
    /** Snapshots and logs of the members that run in this process. */
    members: bytes,
    /** Transactions that the observer tap saw. */
    history: bytes,
    /** Undo records, jobs, uploads, metrics and events. */
    records: bytes,
    audit: bytes,
    log: bytes,
    /** Free space of the disk. */
    freeBytes: bytes,
  },
  closed,
);
export type StorageView = Static<typeof storageView>;
