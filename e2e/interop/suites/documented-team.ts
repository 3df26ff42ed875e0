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

/** Runs `vivarium serve` with the manual's smallest configuration, plus the sections that an API token needs. */
export async function tryServe(): Promise<void> {
  const cwd = freshDirectory('serve-example');
  const listen = `127.0.0.1:${await freePort()}`;
  const member = await startServer({ kind: 'vivarium' });
  try {
    // An unrelated server may listen on the default port of the AdminServer.
    const connect = `${member.address}\n    watch: { adminPort: 0 }`;
    const smallest = localised(example('guide/team.md', 'zk-staging.example.com'), {
      'zk1.example.com:2181,zk2.example.com:2181': connect,
      'zk-staging.example.com:2181': connect,
    });
    const access = `access: [${inlineExample('reference/http-api.md', '{ role: ')}]`;
    writeFileSync(
      join(cwd, 'vivarium.yaml'),
      `${smallest}server: { listen: '${listen}' }\nlogin: { local: true }\n${access}\n`,
    );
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
