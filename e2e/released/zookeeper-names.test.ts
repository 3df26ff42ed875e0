// @module-tag ci
// Scripts and monitoring tools that were written for Apache's server depend on these names.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readZooConfig } from '@vivarium/host';
import { COMMAND_LIST } from '@vivarium/shell';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Vivarium } from '../harness/vivarium-up.ts';
import { namesInSource } from './names.ts';
import names from './zookeeper-names.json' with { type: 'json' };

const missing = (expected: readonly string[], found: Iterable<string>): string[] => {
  const present = new Set(found);
  return expected.filter((name) => !present.has(name));
};

describe('the members of an ensemble', () => {
  let vivarium: Vivarium;
  beforeAll(async () => {
    vivarium = await Vivarium.start('--members', '3');
  });
  afterAll(() => vivarium?.discard());

  it('answer every four-letter command', async () => {
    const answers = await Promise.all(names.fourLetterWords.map((word) => vivarium.ask(word)));
    expect(names.fourLetterWords.filter((_, at) => answers[at] === '')).toEqual([]);
  });

  it('report every key of mntr', async () => {
    const keys = async (): Promise<string[]> => {
      const answers = await Promise.all(vivarium.members.map((member) => vivarium.ask('mntr', member)));
      return answers.flatMap((answer) => answer.match(/^\S+/gm) ?? []);
    };
    await expect.poll(async () => missing(names.mntr, await keys())).toEqual([]);
  });
});

it('the shell has every zkCli.sh command with its options', () => {
  const words = (usage: string): string[] => usage.split(/[\s[\]|]+/);
  const now = new Map(COMMAND_LIST.map(({ name, usage }) => [name, words(usage)]));
  const changed = names.shellCommands.filter((line) => {
    const [name = '', ...options] = words(line);
    return missing(options, now.get(name) ?? []).length > 0 || !now.has(name);
  });
  expect(changed).toEqual([]);
});

it('the launchers read every environment variable', () => {
  expect(missing(names.environment, namesInSource(names.environment))).toEqual([]);
});

it('the server knows every key of zoo.cfg', () => {
  const folder = mkdtempSync(join(tmpdir(), 'released-'));
  const file = join(folder, 'zoo.cfg');
  const unknown = names.zooKeys.filter((key) => {
    const settings = new Map([
      ['dataDir', folder],
      ['clientPort', '2181'],
      [key, key === 'dataDir' ? folder : '2181'],
    ]);
    writeFileSync(file, [...settings].map((setting) => setting.join('=')).join('\n'));
    try {
      return readZooConfig(file).warnings.some((warning) => warning.includes('unknown key'));
    } catch (error) {
      // If the error names the key, only our test value was rejected, so the key itself is known.
      return !(error instanceof Error && error.name === 'ConfigError' && error.message.includes(key));
    }
  });
  rmSync(folder, { recursive: true });
  expect(unknown).toEqual([]);
});
