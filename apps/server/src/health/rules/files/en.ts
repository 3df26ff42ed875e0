import { bytes, type Wording } from '@vivarium/base';

export const en = {
  title: 'Data folders are not empty',
  sizes: (name: string, dataBytes: number, logBytes: number) =>
    `${name} reports datadir_size ${bytes(dataBytes)} and logdir_size ${bytes(logBytes)}.`,
  found: (names: string, sizes: readonly string[]): Wording => ({
    text: `Do not restart ${names}: the tree is there only in memory`,
    evidence: `${sizes.join(' ')} That is too little for a snapshot and a transaction log, so files were deleted.`,
    source: 'dirs, mntr',
    consequence: 'A restart or a crash loses every write that no other member has.',
    fix: 'Make a backup with "vivarium backup" now, and find out what deleted the files.',
  }),
};
