import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { SessionAliases } from '../../src/storage/session-aliases.ts';

it('resolves the aliases that were used last, and forgets older ones', async () => {
  const kept = 5;
  const aliases = await SessionAliases.open(join(mkdtempSync(join(tmpdir(), 'aliases-')), 'key'), kept);
  const used: (readonly [bigint, string])[] = [];
  for (let turn = 1n; turn <= 40n; turn += 1n) {
    // One session lasts, while the others come and go.
    const id = turn % 3n === 0n ? 1n : turn;
    used.push([id, aliases.of(id)]);
    for (const [recent, alias] of used.slice(-kept)) expect(aliases.idOf(alias)).toBe(recent);
  }
  const known = new Map(used.filter(([, alias]) => aliases.idOf(alias) !== null));
  expect(known.size).toBeLessThanOrEqual(2 * kept);
  for (const [id, alias] of used) expect([aliases.of(id), aliases.idOf(alias)]).toEqual([alias, id]);
});
