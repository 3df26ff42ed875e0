import type { Manifest, StoredBackup } from '../src/index.ts';

/** Returns a listed backup of 2026. `time`, such as `12-26T14`, is also its id. */
export function stored(
  time: string,
  { znodes = 100, ...more }: Partial<Manifest> & { znodes?: number } = {},
  state: Partial<StoredBackup> = {},
): StoredBackup {
  const usual = {
    ensemble: { name: 'shop', servers: [], chroot: '' },
    file: { bytes: 9 },
    loaded: { atMs: 0, znodes, highestZxid: '0x1' },
    unread: { count: 0, paths: [] },
    lineage: ['a'],
  };
  const manifest = { id: time, atMs: Date.parse(`2026-${time}:00Z`), ...usual, ...more } as Manifest;
  return { manifest, isPinned: false, storedBytes: 9, ...state };
}
