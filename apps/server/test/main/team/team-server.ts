import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { expect, vi } from 'vitest';
import { ApiTokens } from '../../../src/auth/login/api-tokens.ts';
import { serveTeam } from '../../../src/main/team/serve-team.ts';
import { Asker } from '../../asker.ts';

export interface ServedFile {
  readonly file: string;
  readonly dataDir: string;
  /** The events of the server's log. */
  readonly events: Record<string, string>[];
  readonly member: { stop(): Promise<void>; start(): Promise<void> };
  readonly url: string;
  tokenOf(name: string): string | undefined;
  /** Returns a client with the API token of this name. */
  as(token: string): Asker;
  /** Replaces `ensembles:` and `access:` in the file. */
  write(yaml: string): Promise<void>;
  /** Replaces `ensembles:` and `access:`, and resolves when the server has applied them. */
  reload(yaml: string): Promise<void>;
  /** Stops the server, and starts it on the same folder. */
  restart(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Serves a vivarium.yaml with one ZooKeeper member, whose address replaces `MEMBER` in `yaml`.
 *
 * @param stored content of files in the data folder, by name
 */
export async function serveFile(
  yaml: string,
  tokenNames: readonly string[],
  stored: Readonly<Record<string, string>> = {},
): Promise<ServedFile> {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-file-'));
  const [file, dataDir] = [join(folder, 'vivarium.yaml'), join(folder, '.vivarium')];
  const settings = { dataDir: join(folder, 'member'), clientPortAddress: '127.0.0.1' };
  const startMember = (clientPort = 0) =>
    startServer(
      zooConfigFrom({ ...settings, clientPort: String(clientPort), '4lw.commands.whitelist': '*' }),
      {
        logger: lineLogger(() => undefined),
      },
    );
  let member = await startMember();
  const head = 'version: 1\nserver: { listen: "127.0.0.1:0" }\nlogin: { local: true }\n';
  const write = (text: string) =>
    writeFile(file, head + text.replaceAll('MEMBER', `127.0.0.1:${member.clientPort}`));
  await write(yaml);
  await mkdir(dataDir);
  for (const [name, text] of Object.entries(stored)) await writeFile(join(dataDir, name), text);
  const tokens = new Map<string, string>();
  for (const name of tokenNames)
    tokens.set(name, await new ApiTokens(dataDir, Date.now).add(name, 86_400_000));
  const events: Record<string, string>[] = [];
  const start = () =>
    serveTeam({ file, write: (line) => events.push(JSON.parse(line)), print: () => undefined });
  let server = await start();
  return {
    file,
    dataDir,
    events,
    member: {
      stop: () => member.stop(),
      async start() {
        member = await startMember(member.clientPort ?? 0);
      },
    },
    get url() {
      return `http://127.0.0.1:${server.port}`;
    },
    tokenOf: (name) => tokens.get(name),
    as: (token) =>
      Asker.of(`http://127.0.0.1:${server.port}`, { authorization: `Bearer ${tokens.get(token)}` }),
    write,
    async reload(text) {
      await write(text);
      await server.reload();
      expect(events.filter(({ event }) => event === 'reload-refused')).toEqual([]);
    },
    async restart() {
      await server.close();
      server = await start();
    },
    async close() {
      await server.close();
      await member.stop();
      await rm(folder, { recursive: true, maxRetries: 5 });
    },
  };
}

/** Creates a znode with the value "secret" once the ensemble is connected. Returns `ok` or the code of the refusal. */
export async function create(who: Asker, ensemble: string, path: string): Promise<string> {
  const isConnected = async () => (await who.get(`/api/c/${ensemble}/tree/node?path=/`)).status !== 503;
  await vi.waitUntil(isConnected, { timeout: 60_000 });
  const body = { path, data: btoa('secret'), kind: 'persistent', guard: { reviewed: true } };
  const sent = await who.post(`/api/c/${ensemble}/tree/create`, body);
  return sent.status === 200 ? 'ok' : sent.json<{ code: string }>().code;
}
