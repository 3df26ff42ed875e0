// @module-tag ci
// @module-tag needs-linux
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ZooKeeper } from '@vivarium/client';
import { expect, it, onTestFinished } from 'vitest';
import { requirePackages, USUAL_PACKAGES } from '../../../e2e/interop/debian-packages.ts';
import { text } from '../../../packages/tooling/test/sources.ts';
import { Desktop, SAVED, startStandalone, temporaryFolder } from '../../server/test/connections/desktop.ts';
import { launcher, run } from './built.ts';

const SLOW = { timeout: 120_000 };

it("passes the manual's pytest example", SLOW, async () => {
  const names = ['python3-kazoo', 'python3-pytest'];
  await requirePackages(Object.fromEntries(names.map((name) => [name, USUAL_PACKAGES[name]!])));
  const folder = await temporaryFolder();
  const [, example = ''] = /^```python\n(.*?)^```/ms.exec(text('docs/guide/scripts.md')) ?? [];
  writeFileSync(join(folder, 'test_example.py'), example);
  writeFileSync(join(folder, 'vivarium'), `#!/bin/sh\nexec '${process.execPath}' '${launcher}' "$@"\n`, {
    mode: 0o755,
  });
  const args = ['-m', 'pytest', '-q', `--basetemp=${join(folder, 'tmp')}`, folder];
  const { code, stdout } = await run('/usr/bin/python3', args, { PATH: `${folder}:${process.env.PATH}` });
  expect(code, stdout).toBe(0);
  expect(stdout).toContain('1 passed');
});

it(
  'up --json prints one line, ends sessions by their IDs, and keeps saved connections out of reach',
  SLOW,
  async () => {
    const desktop = await Desktop.start(SAVED);
    const name = await desktop.add((await startStandalone('app')).address);
    await desktop.stop();
    const args = ['up', '--json', '--port', '0', '--members', '1', '--data', desktop.dataDir];
    const child = spawn(process.execPath, [launcher, ...args], { stdio: ['ignore', 'pipe', 'ignore'] });
    const closed = once(child, 'close');
    onTestFinished(async () => {
      child.kill();
      await closed;
    });
    const lines: string[] = [];
    await once(
      createInterface({ input: child.stdout }).on('line', (line) => lines.push(line)),
      'line',
    );
    const { connect, members, url, token } = JSON.parse(lines[0]!);
    expect(members).toEqual([{ id: 1, address: connect, role: 'voter' }]);
    const send = async (route: string, body?: object): Promise<number> => {
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
      const init = body && { method: 'POST', body: JSON.stringify(body) };
      return (await fetch(`${url}/api/${route}`, { headers, ...init })).status;
    };
    expect(await send('tree/node?path=/')).toBe(200);
    expect(await send('tree/node?path=/demo')).toBe(404);
    expect(await send(`c/${name}/tree/node?path=/`)).toBe(404);
    expect(await send('server/ensembles/switch', { name, part: 'connection', isOn: true })).toBe(404);
    expect((await run(launcher, ['status', '--ensemble', 'local', '--data', desktop.dataDir])).code).toBe(0);

    for (const spell of [(id: bigint) => `0x${id.toString(16).toUpperCase()}`, String]) {
      const client = new ZooKeeper(connect);
      onTestFinished(() => client.close());
      await client.create('/owned', '', { mode: 'ephemeral' });
      const owner = BigInt((await client.getData('/owned')).stat.ephemeralOwner);
      expect(await send('sessions/close', { id: String(owner + 2n ** 64n) })).toBe(404);
      expect(await send('sessions/close', { id: spell(owner) })).toBe(200);
      expect(await send('tree/node?path=/owned')).toBe(404);
    }
    expect(await send('sessions/close', { id: 'zk' })).toBe(400);
    child.kill();
    expect([(await closed)[0], lines.length]).toEqual([0, 1]);
  },
);

it.each([[['--connect', '127.0.0.1:1', '--admin-port', '0']], [['--saved']]])(
  'up --json rejects %j',
  async (args) => {
    const { code, stdout, stderr } = await run(launcher, ['up', '--json', ...args]);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('--json');
  },
);
