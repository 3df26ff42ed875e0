import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { DeclaredEnsemble } from '@vivarium/config';
import {
  type BackupsView,
  backupMoment,
  type ConnectionView,
  KEY_HEADER,
  type NoticeFacts,
} from '@vivarium/contract';
import { EmbeddedEnsemble, lineLogger } from '@vivarium/host';
import { CloseStack } from '@vivarium/platform';
import { vi } from 'vitest';
import { ApiTokens } from '../../../../src/auth/login/api-tokens.ts';
import { cookieName } from '../../../../src/http/session/cookie.ts';
import { DashboardServer } from '../../../../src/main/server.ts';
import { declaredEnsemble } from '../../../../src/source/connection/connected-ensemble.ts';
import { connectedWatch } from '../../../../src/source/ensemble/settings/watch-settings.ts';
import { stateOf } from '../../../../src/storage/state/ensemble-state.ts';
import { Asker } from '../../../asker.ts';
import { declared, line, signedIn, TestSettings } from '../team.ts';

export const ROLES = ['viewer', 'editor', 'admin'] as const;
/** The operator may use backups, but not see masked values. */
export type Who = (typeof ROLES)[number] | 'operator';
export const PATIENTLY = { timeout: 120_000, interval: 50 };

export interface MaskedTeam {
  /** A client of the ensemble that does not go through the dashboard. */
  readonly zk: ZooKeeper;
  readonly connect: string;
  /** Folder of the ensemble's backups, which only the admin and the operator may use. */
  readonly backups: string;
  /** Opens a new session, which has its own rate limit. */
  as(who: Who): Asker;
  /** Opens a session of another person with that role, which no later call of `as` ends. */
  onlooker(who: Who): Asker;
  /** Opens an admin's session as a browser does. */
  page(): Asker;
  /** Returns a client with an admin's API token. */
  token(): Asker;
  /** Changes `mask` and other settings, as a reload of the file does. */
  mask(paths: readonly string[], more?: Partial<DeclaredEnsemble>): void;
  /** Returns the newest zxid, once the dashboard can show the tree at it. */
  now(): Promise<string>;
  /** Makes a backup, and returns its moment. */
  backUp(): Promise<string>;
  /** Restarts the ensemble's dashboard, after deleting these files from its folder. */
  restart(...files: string[]): Promise<void>;
  close(): Promise<void>;
}

interface TeamOptions {
  /** An ensemble to use without the tap, instead of an embedded one. */
  readonly connect?: string;
  /** The dashboard's digest credentials, as `user:password`. */
  readonly login?: string;
}

async function startMembers(dataDir: string, stack: CloseStack): Promise<string> {
  const members = await EmbeddedEnsemble.prepare({
    dataDir,
    size: { voters: 3, observers: 0 },
    anyPorts: true,
    logger: lineLogger(() => undefined),
  });
  await members.start();
  stack.defer(() => members.stop());
  return members.members.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(',');
}

async function backUp(admin: Asker): Promise<string> {
  const backups = async () => (await admin.get('/api/backups')).json<BackupsView>().backups;
  const before = new Set((await backups()).map(({ id }) => id));
  await vi.waitUntil(async () => (await admin.post('/api/backups/start', {})).status === 200, PATIENTLY);
  const made = async () => (await backups()).find(({ id }) => !before.has(id));
  return backupMoment((await vi.waitUntil(made, PATIENTLY)).id);
}

/** Starts a team's server that taps one ensemble. It has no `mask` yet, and `stored` is in its list of events. */
export function startMaskedTeam(stored: NoticeFacts, options: TeamOptions = {}): Promise<MaskedTeam> {
  return CloseStack.open(async (stack) => {
    const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-masks-'));
    stack.defer(() => rm(dataDir, { recursive: true, force: true, maxRetries: 5 }));
    const connect = options.connect ?? (await startMembers(join(dataDir, 'members'), stack));
    const tap = options.connect === undefined;
    const secret = { file: join(dataDir, 'login') };
    await writeFile(secret.file, options.login ?? '');
    const auth = options.login === undefined ? [] : [{ scheme: 'digest', secret } as const];
    const ensemble = declared('pay', { connect, auth });
    const token = await new ApiTokens(dataDir, Date.now).add('admin', 86_400_000);
    const team = new TestSettings(
      [ensemble],
      [...ROLES, 'operator' as const].map((role) => ({
        ...line(role, [`local:${role}`, `local:other-${role}`, `token:${role}`], ['*']),
        ...((role === 'admin' || role === 'operator') && { hasBackups: true as const }),
      })),
    );
    const log = (text: string) => void process.stderr.write(`${text}\n`);
    const server = stack.use(await DashboardServer.open({ dataDir, log, team }));
    const state = stateOf(dataDir, 'pay');
    const event = { id: 1, atMs: Date.now(), firstAtMs: Date.now(), count: 1, facts: stored };
    await mkdir(state.dir, { recursive: true });
    await writeFile(join(state.dir, 'events.json'), JSON.stringify({ version: 1, events: [event] }));
    const add = async (): Promise<void> => {
      const tapped = await declaredEnsemble({
        ...ensemble,
        watch: { ...ensemble.watch, tap, adminPort: 0 },
      });
      await server.add({
        dataDir,
        state,
        watched: connectedWatch(tapped, join(state.dir, 'history')),
        log,
      });
    };
    await add();
    await server.listen(0);
    const base = `http://127.0.0.1:${server.port}`;
    const as = (name: string): Asker => {
      const principal = signedIn(`local:${name}`);
      const { secret } = server.shared.secrets.open({ principal, how: 'password', visitor: 'program' });
      return Asker.of(base, { cookie: `${cookieName(server.port)}=${secret}`, origin: base });
    };
    const zk = stack.use(new ZooKeeper(connect));
    await zk.connect({ deadlineMs: PATIENTLY.timeout });
    const isTapped = async () =>
      (await as('viewer').get('/api/connections')).json<ConnectionView>().replica?.streaming;
    const isConnected = async () => (await as('viewer').get('/api/tree/node?path=/')).status === 200;
    await vi.waitUntil(tap ? isTapped : isConnected, PATIENTLY);
    return {
      zk,
      connect,
      backups: join(state.dir, 'backups'),
      as,
      onlooker: (who) => as(`other-${who}`),
      page() {
        const principal = signedIn('local:admin');
        const { secret, key } = server.shared.secrets.open({
          principal,
          how: 'password',
          visitor: 'browser',
        });
        const cookie = `${cookieName(server.port)}=${secret}`;
        return Asker.of(base, { cookie, origin: base, [KEY_HEADER]: key ?? '' });
      },
      token: () => Asker.of(base, { authorization: `Bearer ${token}` }),
      mask: (mask, more) => team.change({ ensembles: [{ ...ensemble, mask: [...mask], ...more }] }),
      async now() {
        await zk.sync('/');
        const zxid = `0x${zk.lastZxid.toString(16)}`;
        const isKept = async () =>
          (await as('viewer').get(`/api/tree/node?path=/&at=${zxid}`)).status === 200;
        await vi.waitUntil(isKept, PATIENTLY);
        return zxid;
      },
      backUp: () => backUp(as('admin')),
      async restart(...files) {
        await server.remove('pay');
        for (const file of files) await rm(join(state.dir, file));
        await add();
        await vi.waitUntil(isTapped, PATIENTLY);
      },
      close: () => stack.close(),
    };
  });
}
