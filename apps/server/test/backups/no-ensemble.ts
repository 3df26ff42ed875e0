import { ZooKeeperError } from '@vivarium/client';
import type { BackupDeps, BackupRun } from '../../src/backups/make/take-backup.ts';

const CONNECTION_LOSS = -4;
const refuse = () => Promise.reject(new ZooKeeperError(CONNECTION_LOSS));
const done = async () => {};
const client = {
  connect: done,
  sync: done,
  close: done,
  exists: refuse,
  getChildren: refuse,
  getData: refuse,
  lastZxid: 0,
};

/** The dependencies of a backup whose source needs no ensemble. */
export const NO_ENSEMBLE: Omit<BackupDeps, 'storage'> = {
  ensemble: { name: 'test', servers: [], chroot: '' },
  clients: { servers: [], login: {}, open: () => client } as unknown as BackupDeps['clients'],
  wallMs: Date.now,
};

export const RUN: Omit<BackupRun, 'sources'> = {
  trigger: 'manual',
  signal: new AbortController().signal,
  onProgress: () => {},
  onSkipped: () => {},
};
