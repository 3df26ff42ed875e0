import type { UndoView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import type { CommandApi } from '../src/client/command-api.ts';
import { undoChange } from '../src/commands/undo/undo-change.ts';

const VIEW: UndoView = {
  id: 'w1',
  path: '/app/a',
  writes: 1,
  steps: [{ op: 'create', path: '/app/a', expectsVersion: null }],
};

it.each<[Partial<UndoView>, string]>([
  [{}, 'done'],
  [{ restoredParents: ['/app'] }, 'done'],
  [{ lost: 1 }, 'incomplete'],
  [{ missingParents: ['/app'] }, 'incomplete'],
])('undo --dry-run with %j is %s', async (limits, outcome) => {
  const get = async (key: string) => (key === 'GET /api/undo' ? { ...VIEW, ...limits } : { prefixes: [] });
  const options = { id: 'w1', flags: { 'dry-run': true }, print() {} };
  expect(await undoChange({ get } as unknown as CommandApi, options as never)).toMatchObject({ outcome });
});
