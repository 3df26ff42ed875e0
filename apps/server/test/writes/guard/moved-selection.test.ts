import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { MoveHistory, type MovesDeps } from '../../../src/writes/jobs/moves.ts';

it.each([{ paths: ['/a', '/b'] }, { selection: { listing: 'l1', names: ['a', 'b'] } }])(
  'lets masks follow only the selected znodes of a move and its undo: %j',
  async (selected) => {
    const dir = mkdtempSync(join(tmpdir(), 'moves-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    writeFileSync(join(dir, 'moves.json'), '{"version":1,"moves":[]}');
    const moves = new MoveHistory(dir, () => {});
    await moves.load({} as MovesDeps, true);
    const body = { kind: 'move' as const, path: '/', ...selected };
    const move = { kind: 'move', path: '/', target: '/secrets', query: null, body } as const;
    for (const spec of [move, { ...move, kind: 'undo', query: 'move' } as const])
      await moves.during({ id: spec.kind, spec }, Date.now, async () => {});
    const later = ['/a/pw', '/b', '/c', '/secrets/b', '/secrets/c'].map((path) =>
      moves.laterPaths(path, false, {}),
    );
    expect(later).toEqual([['/secrets/a/pw'], ['/secrets/b'], [], ['/b'], []]);
  },
);
