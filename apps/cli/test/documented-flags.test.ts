import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { UP_HELP } from '../src/up-help.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const flagsIn = (lines: readonly string[] | null): string[] =>
  (lines ?? []).flatMap((line) => line.match(/(?<=--)[a-z\d-]+/g) ?? []).sort();

/** Flags that the help omits, because they are only safe in a container. */
const FOR_CONTAINERS = ['host', 'published-on-loopback'];

describe('the flags of vivarium up', () => {
  const source = ['up', 'serve-page', 'kerberos-flags', 'backup-flags']
    .map((name) => read(`../src/${name}.ts`))
    .join('');
  const accepted = [...(source.match(/[a-z\d-]+(?='?: \{ type: ')/g) ?? [])].sort();

  it('are printed in docs/dashboard.md; renew it with --update', async () => {
    const page = '../../../docs/dashboard.md';
    const block = /(?<=^```text\n)Usage: vivarium up[\s\S]*?(?=^```$)/m;
    expect(read(page)).toMatch(block);
    await expect(read(page).replace(block, () => UP_HELP)).toMatchFileSnapshot(page);
  });

  it('are those in its help, apart from the flags for containers', () => {
    expect([...flagsIn(UP_HELP.match(/^ {2}--\S+/gm)), ...FOR_CONTAINERS].sort()).toEqual(accepted);
  });
});
