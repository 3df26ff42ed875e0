import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { EnsembleList, Fault, GuardView } from '@vivarium/contract';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { serveTeam, type TeamServer } from '../../../src/main/team/serve-team.ts';
import { send } from '../../send.ts';
import { closedPort } from '../../source/connection/secure-member.ts';

interface Event {
  readonly event: string;
  readonly ensemble?: string;
  readonly fault?: string;
}

let folder: string;
let file: string;
let member: RunningServer;
let team: TeamServer;
let monitor: string;
let base: string;
let cookie: string;
const events: Event[] = [];
const printed: string[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'vivarium-serve-'));
  file = join(folder, 'vivarium.yaml');
  const settings = { dataDir: join(folder, 'member'), clientPortAddress: '127.0.0.1', clientPort: '0' };
  member = await startServer(zooConfigFrom({ ...settings, '4lw.commands.whitelist': '*' }), {
    logger: lineLogger(() => undefined),
  });
  monitor = `127.0.0.1:${await closedPort()}`;
  await declare(['red', 'blue']);
  team = await serveTeam({
    file,
    write: (line) => events.push(JSON.parse(line) as Event),
    print: (line) => printed.push(line),
  });
  base = `http://127.0.0.1:${team.port}`;
  const url = /http:\S+/.exec(printed.join('\n'))?.[0] ?? '';
  cookie = (await send(url)).headers['set-cookie']?.[0]?.split(';', 1)[0] ?? '';
});
afterAll(async () => {
  await team.close();
  await member.stop();
  await rm(folder, { recursive: true, maxRetries: 5 });
});

/** Writes the configuration file. `more` is extra YAML to append to each ensemble's entry. */
async function declare(names: readonly string[], more = ''): Promise<void> {
  const entries = names.map(
    (name) => `  - { name: ${name}, connect: "127.0.0.1:${member.clientPort}"${more} }`,
  );
  const server = `server: { listen: "127.0.0.1:0", metrics: { listen: "${monitor}" } }`;
  await writeFile(file, `version: 1\n${server}\nensembles:\n${entries.join('\n')}\n`);
}

const guardOf = (name: string) => send(`${base}/api/c/${name}/guard`, { headers: { cookie } });
const metrics = async (): Promise<string> => (await send(`http://${monitor}/metrics`)).text;

describe('a server for a team', () => {
  it('serves each ensemble, and prints an address because nobody can sign in', async () => {
    expect((await guardOf('red')).json<GuardView>().connection).toBe('red');
    expect((await guardOf('blue')).json<GuardView>().connection).toBe('blue');
    expect(events.filter(({ event }) => event === 'ensemble-started')).toHaveLength(2);
  });

  it('answers Prometheus and probes without a login', async () => {
    const text = await metrics();
    expect(text).toMatch(/^vivarium_pages\{ensemble="red"\} 0$/m);
    expect(text).toMatch(/^vivarium_pages\{ensemble="blue"\} 0$/m);
    expect(text.match(/^# TYPE vivarium_pages /gm)).toHaveLength(1);
    expect(text).toMatch(/^vivarium_config_ok 1$/m);
    expect((await send(`http://${monitor}/readyz`)).status).toBe(200);
    expect((await send(`${base}/healthz`, { headers: { host: '10.1.2.3:8080' } })).status).toBe(200);
  });

  it('starts and stops ensembles when the file changes, and leaves the others alone', async () => {
    events.length = 0;
    await declare(['red', 'green']);
    await team.reload();
    expect(events.map(({ event, ensemble }) => [event, ensemble])).toEqual([
      ['ensemble-stopped', 'blue'],
      ['ensemble-started', 'green'],
      ['reloaded', undefined],
    ]);
    expect((await guardOf('blue')).status).toBe(404);
    expect((await guardOf('green')).status).toBe(200);
  });

  it('keeps everything while the file has a mistake', async () => {
    events.length = 0;
    await writeFile(file, 'version: 1\nensembles:\n  - name: red\n    conect: zk1\n');
    await team.reload();
    expect(events).toMatchObject([
      {
        event: 'reload-refused',
        fault: `${file}:4:5: ensembles[0]: unknown key "conect": did you mean connect?`,
      },
    ]);
    expect(await metrics()).toMatch(/^vivarium_config_ok 0$/m);
    expect((await guardOf('green')).status).toBe(200);
    await declare(['red', 'green']);
    await team.reload();
    expect(await metrics()).toMatch(/^vivarium_config_ok 1$/m);
  });

  it('lists and exports an ensemble that fails to start, without values that it does not know', async () => {
    await writeFile(join(folder, '.vivarium', 'ensembles', 'broken'), 'not a folder');
    await declare(['red', 'green', 'broken']);
    await team.reload();
    const list = (await send(`${base}/api/server/ensembles`, { headers: { cookie } })).json<EnsembleList>();
    expect(list.ensembles.map(({ name, startup }) => [name, startup])).toEqual([
      ['red', undefined],
      ['green', undefined],
      ['broken', 'failed'],
    ]);
    const lines = (await metrics()).split('\n');
    expect(lines.filter((line) => line.includes('ensemble="broken"'))).toEqual([
      'vivarium_ensemble_startup{ensemble="broken",state="starting"} 0',
      'vivarium_ensemble_startup{ensemble="broken",state="running"} 0',
      'vivarium_ensemble_startup{ensemble="broken",state="failed"} 1',
    ]);
    expect(lines).toContain('vivarium_ensemble_startup{ensemble="red",state="running"} 1');
    expect(lines.filter((line) => /^vivarium_event_loop_delay_seconds [\d.]+$/.test(line))).toHaveLength(1);
  });

  it('starts no further ensemble after a signal to stop', async () => {
    const other = join(folder, 'other', 'vivarium.yaml');
    const entries = ['a', 'b', 'c', 'd'].map(
      (name) => `  - { name: ${name}, connect: "127.0.0.1:${member.clientPort}" }`,
    );
    await mkdir(dirname(other));
    await writeFile(
      other,
      `version: 1\nserver: { listen: "127.0.0.1:0" }\nensembles:\n${entries.join('\n')}\n`,
    );
    const stop = new AbortController();
    const logged: string[] = [];
    const write = (line: string) => {
      const { event } = JSON.parse(line) as Event;
      logged.push(event);
      if (event === 'ensemble-started') stop.abort();
    };
    await (await serveTeam({ file: other, write, print: () => undefined, signal: stop.signal })).close();
    // The second ensemble may have begun before the first one was logged.
    expect(logged.filter((event) => event === 'ensemble-started').length).toBeLessThanOrEqual(2);
    expect(logged).not.toContain('ensemble-failed');
  });

  it('refuses other hosts, and answers at every port of a tunnel', async () => {
    const asked = (host: string) => send(`${base}/api/c/red/guard`, { headers: { host, cookie } });
    expect((await asked('localhost:9000')).status).toBe(200);
    const refused = await asked('zk.example.com');
    expect([refused.status, refused.json<Fault>().code]).toEqual([421, 'OTHER_HOST']);
  });
});
