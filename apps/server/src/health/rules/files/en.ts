import { bytes, type FindingText } from '@vivarium/base';

export const en = {
  title: 'Data folders are not empty',
  sizes: (name: string, dataBytes: number, logBytes: number) =>
    `${name} reports datadir_size ${bytes(dataBytes)} and logdir_size ${bytes(logBytes)}.`,
  found: (names: string, sizes: readonly string[]): FindingText => ({
    text: `Do not restart ${names}: the tree is there only in memory`,
    evidence: `${sizes.join(' ')} That is too little for a snapshot and a transaction log, so files were deleted.`,
    source: 'dirs, mntr',
    consequence: 'A restart or a crash loses every write that no other member has.',
    fix: 'Make a backup with "vivarium backup" now, and find out what deleted the files.',
  }),
  undecided: (name: string) =>
    `${name} has either a low preAllocSize or no transaction log. Do not restart it unless "ls version-2/log.*" in its dataDir lists a file; otherwise make a backup now.`,
  doubt: (name: string, size: number): FindingText => ({
    text: `Do not restart ${name} yet: its transaction logs may be deleted`,
    evidence: `Its data folder holds ${bytes(size)}. That is less than its tree, or what remains after whole logs of 64 MiB have disappeared.`,
    source: 'dirs, mntr',
    consequence: 'Without logs, a restart loses the writes since the last snapshot that no other member has.',
    fix: 'Run this in dataDir. If it lists no file, make a backup with "vivarium backup" now. If it lists one, mute this finding.',
  }),
};
