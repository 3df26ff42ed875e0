import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { serveTeam } from '../../../src/main/team/serve-team.ts';
import { SshTransport } from '../../../src/source/tunnels/ssh.ts';
import { TUNNEL_WAIT_MS } from '../../../src/source/tunnels/tunnels.ts';

it('does not wait for a hanging tunnel after a signal to stop', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-stop-'));
  const file = join(folder, 'vivarium.yaml');
  const entry = '{ name: far, connect: "127.0.0.1:1", ssh: ada@jump.invalid }';
  await writeFile(file, `version: 1\nserver: { listen: "127.0.0.1:0" }\nensembles: [${entry}]\n`);
  const stop = new AbortController();
  const start = vi.spyOn(SshTransport.prototype, 'start').mockImplementation(() => {
    setImmediate(() => stop.abort());
    return new Promise(() => undefined);
  });
  const { unattended } = TUNNEL_WAIT_MS;
  TUNNEL_WAIT_MS.unattended = 3_600_000;
  onTestFinished(async () => {
    TUNNEL_WAIT_MS.unattended = unattended;
    start.mockRestore();
    await rm(folder, { recursive: true });
  });

  const logged: string[] = [];
  const write = (line: string) => void logged.push(JSON.parse(line).event);
  await (await serveTeam({ file, write, print: () => undefined, signal: stop.signal })).close();
  expect(start).toHaveBeenCalledOnce();
  expect(logged.filter((event) => event.startsWith('ensemble-'))).toEqual([]);
});
