import { bytes, type FindingText } from '@vivarium/base';

export const en = {
  title: 'Vivarium’s free disk space',
  found: (freeBytes: number, isFull: boolean): FindingText => ({
    text: `The disk that holds Vivarium’s data directory is ${isFull ? 'full' : 'almost full'}`,
    evidence: `It has ${bytes(freeBytes)} free.`,
    source: 'Vivarium’s data directory',
    consequence:
      'Vivarium rejects writes and stops jobs when there is no room for their audit or undo records.',
    fix: 'Free up space on that disk or expand it. No restart is needed. Do not delete the undo directories: they may hold the only copy of deleted data.',
  }),
};
