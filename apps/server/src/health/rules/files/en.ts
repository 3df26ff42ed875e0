import { bytes, type FindingText } from '@vivarium/base';

export const en = {
  title: 'Data directories are not empty',
  sizes: (name: string, dataBytes: number, logBytes: number) =>
    `${name} reports datadir_size ${bytes(dataBytes)} and logdir_size ${bytes(logBytes)}.`,
  found: (names: string, sizes: readonly string[]): FindingText => ({
    text: `Do not restart ${names}: the tree exists only in memory`,
    evidence: `${sizes.join(' ')} That is too small for a snapshot and a transaction log, so files have been deleted.`,
    source: 'dirs, mntr',
    consequence: 'A restart or crash would lose every write that no other member has.',
    fix: 'Take a backup now with "vivarium backup", then find out what deleted the files.',
  }),
  undecided: (name: string) =>
    `${name} has either a small preAllocSize or no transaction log. Do not restart it unless "ls version-2/log.*" in its dataDir lists a file. If no files are listed, take a backup now.`,
  doubt: (name: string, size: number): FindingText => ({
    text: `Do not restart ${name} yet: its transaction logs may have been deleted`,
    evidence: `Its data directory holds ${bytes(size)}. That is either smaller than its tree or the size that would remain if entire 64 MiB logs were deleted.`,
    source: 'dirs, mntr',
    consequence:
      'Without the logs, a restart would lose any writes made since the last snapshot, unless another member has them.',
    fix: 'Run this command in dataDir. If no files are listed, take a backup now with "vivarium backup". If a file is listed, mute this finding.',
  }),
};
