import { bytes, type FindingText } from '@vivarium/base';

export const en = {
  title: 'Free space for Vivarium’s data',
  found: (freeBytes: number, isFull: boolean): FindingText => ({
    text: `The disk of Vivarium’s data folder is ${isFull ? 'full' : 'almost full'}`,
    evidence: `It has ${bytes(freeBytes)} free.`,
    source: 'Vivarium’s data folder',
    consequence:
      'Vivarium refuses a write, and stops a job, as soon as its audit record or its undo record does not fit.',
    fix: 'Free some space on that disk, or enlarge it. No restart is needed. Keep the folders named undo: they may hold the only copy of deleted data.',
  }),
};
