import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DeclaredSignIn, DeclaredTeam } from '@vivarium/config';
import { DashboardServer } from '../src/main/server.ts';

export interface TeamServer {
  readonly base: string;
  readonly dataDir: string;
  readonly server: DashboardServer;
  /** The configuration, which tests may replace. */
  team: DeclaredTeam;
  close(): Promise<void>;
}

export interface TeamServerOptions {
  readonly signIn?: Partial<DeclaredSignIn>;
  readonly access?: DeclaredTeam['access'];
  readonly trustedProxies?: readonly string[];
  /** Base path of the server's public URL. */
  readonly path?: string;
}

const EVERYBODY = ['local:ada', 'group:sre', 'token:ci'];

/** Starts a multi-user dashboard server with no ensembles. It uses a free loopback port and a new data folder. */
export async function startTeamServer({
  signIn = {},
  access = [{ role: 'viewer', to: EVERYBODY, on: ['*'], below: [], line: 1 }],
  trustedProxies = [],
  path = '/',
}: TeamServerOptions = {}): Promise<TeamServer> {
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-team-'));
  const teamAt = (port: number): DeclaredTeam => ({
    server: {
      listen: { host: '127.0.0.1', port },
      publicUrl: new URL(path, `http://127.0.0.1:${port}`),
      tls: null,
      trustedProxies,
      metrics: null,
      reach: [],
      dataDir,
    },
    signIn: {
      oidc: null,
      local: true,
      proxy: null,
      session: { idleMs: 1_800_000, longestMs: 43_200_000 },
      ...signIn,
    },
    ensembles: [],
    access,
    alerts: null,
  });
  const started: Partial<TeamServer> & { team: DeclaredTeam } = { team: teamAt(0) };
  const server = await DashboardServer.open({
    dataDir,
    log: console.error,
    team: { current: () => started.team, onChange: () => undefined },
  });
  await server.listen(0);
  started.team = teamAt(server.port);
  return Object.assign(started, {
    base: `http://127.0.0.1:${server.port}`,
    dataDir,
    server,
    async close() {
      await server.close();
      await rm(dataDir, { recursive: true, force: true });
    },
  });
}
