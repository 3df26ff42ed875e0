import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort, freshDirectory, startServer } from '../../harness/index.ts';
import {
  example,
  expect,
  inlineExample,
  localised,
  shell,
  untilPrinted,
  vivarium,
  whileRunning,
} from './documented-shell.ts';

const command = (page: string, verb: string): string =>
  inlineExample(page, `vivarium ${verb}`).replace('vivarium', vivarium);

export async function trySchema(): Promise<void> {
  const cwd = freshDirectory('schema-example');
  await shell(cwd, command('guide/team.md', 'schema'), {});
  const { properties } = JSON.parse(readFileSync(join(cwd, 'vivarium.schema.json'), 'utf8'));
  expect(Object.keys(properties).join(' '), 'ensembles');
}

/** Runs `vivarium serve` with the manual's configuration, plus the rule that an API token needs. */
export async function tryServe(): Promise<void> {
  const cwd = freshDirectory('serve-example');
  const listen = `127.0.0.1:${await freePort()}`;
  const member = await startServer({ kind: 'vivarium' });
  try {
    // An unrelated server may listen on the default port of the AdminServer.
    const connect = `'${member.address}', watch: { adminPort: 0 }`;
    const settings = localised(example('guide/team.md', 'version: 1'), {
      '127.0.0.1:8180': listen,
      "'zk1:2181,zk2:2181,zk3:2181'": connect,
      'access:\n': `access:\n  - ${inlineExample('reference/http-api.md', '{ role: ')}\n`,
    });
    writeFileSync(join(cwd, 'vivarium.yaml'), settings);
    const token = (await shell(cwd, command('reference/http-api.md', 'token add'), {})).trim();
    const curl = localised(example('reference/http-api.md', 'Bearer $TOKEN'), {
      'https://zk.example.com': `http://${listen}`,
      $TOKEN: token,
    });
    await whileRunning(cwd, command('guide/team.md', 'serve --config'), async () => {
      await untilPrinted(() => shell(cwd, curl, {}), 'token:ci');
      await shell(cwd, command('reference/http-api.md', 'token remove'), {});
      await untilPrinted(() => shell(cwd, curl, {}), 'BAD_TOKEN');
    });
  } finally {
    await member.stop();
  }
}
