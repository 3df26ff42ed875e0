import Type, { type Static } from 'typebox';
import { noExtraKeys } from '../scalars.ts';

const bytes = Type.Number({ minimum: 0 });

/** Disk space that the data folder occupies, in bytes. */
export const storageView = Type.Object(
  {
    folder: Type.String(),
    /** Size of the snapshots and logs of the members that run in this process. */
    members: bytes,
    /** Size of the transaction history that the dashboard has recorded as an observer. */
    history: bytes,
    /** Size of the undo records, jobs, uploads, metrics and events. */
    records: bytes,
    audit: bytes,
    log: bytes,
    /** Free space of the disk. */
    freeBytes: bytes,
  },
  noExtraKeys,
);
export type StorageView = Static<typeof storageView>;
