import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../../../e2e/harness/free-port.ts';
import { zooConfigFrom } from '../../src/config/read-zoo-config.ts';
import { lineLogger } from '../../src/server/logger.ts';
import type { RunningServer } from '../../src/server/running-server.ts';
import { startServer } from '../../src/server/start-server.ts';
import { RawClient } from './raw-client.ts';

/**
 * Timeout of `until`. It is long enough for a busy machine. It is shorter than the test timeout, because only the error
 * from `until` includes the members' log.
 */
const PATIENCE_MS = 120_000;

/** Members of one ensemble in this process, each with its own sockets and files. */
export class EnsembleFixture {
  readonly folder = mkdtempSync(join(tmpdir(), 'ensemble-'));
  readonly running = new Map<number, RunningServer>();
  readonly log: string[] = [];
  private readonly lines: Record<string, string> = {};
  private heard: (() => void)[] = [];

  /** Creates an ensemble with one member per role. The members get the server ids 1, 2, 3, and so on. */
  static async of(...roles: ('participant' | 'observer')[]): Promise<EnsembleFixture> {
    const fixture = new EnsembleFixture();
    for (const [index, role] of roles.entries()) {
      const [quorum, election] = [await freePort(), await freePort()];
      fixture.lines[`server.${index + 1}`] = `127.0.0.1:${quorum}:${election}:${role}`;
    }
    return fixture;
  }

  dataDir(sid: number): string {
    return join(this.folder, String(sid));
  }

  /** Starts a member. `place` selects its directory, for tests in which two servers have the same id. */
  async start(sid: number, keys: Readonly<Record<string, string>> = {}, place = sid): Promise<RunningServer> {
    mkdirSync(this.dataDir(place), { recursive: true });
    writeFileSync(join(this.dataDir(place), 'myid'), `${sid}\n`);
    const config = zooConfigFrom({
      dataDir: this.dataDir(place),
      clientPort: '0',
      clientPortAddress: '127.0.0.1',
      tickTime: '200',
      maxSessionTimeout: '60000',
      initLimit: '50',
      syncLimit: '25',
      '4lw.commands.whitelist': '*',
      ...this.lines,
      ...keys,
    });
    const remember = (line: string) => {
      this.log.push(`${place} ${line}`);
      for (const wake of this.heard.splice(0)) wake();
    };
    const server = await startServer(config, { logger: lineLogger(remember) });
    this.running.set(place, server);
    return server;
  }

  async startAll(...sids: number[]): Promise<void> {
    await Promise.all(sids.map((sid) => this.start(sid)));
    await Promise.all(sids.map((sid) => this.serving(sid)));
  }

  async stop(sid: number): Promise<void> {
    const server = this.running.get(sid);
    this.running.delete(sid);
    await server?.stop();
  }

  /** Waits until the member serves clients, then resolves with its mode. */
  async serving(sid: number): Promise<string> {
    return this.until(() => {
      const view = this.running.get(sid)?.view();
      return view?.serving ? view.mode : null;
    });
  }

  /** Resolves with the server id of the leader, once a running member is leading and serving clients. */
  async leader(): Promise<number> {
    return this.until(() => {
      for (const [sid, server] of this.running)
        if (server.view().serving && server.view().mode === 'leader') return sid;
      return null;
    });
  }

  /** Resolves with the first non-null result of `what`, which is called after each new log line of a member. */
  async until<T>(what: () => T | null): Promise<T> {
    let isLate = false;
    const late = setTimeout(() => {
      isLate = true;
      for (const wake of this.heard.splice(0)) wake();
    }, PATIENCE_MS);
    try {
      for (let found = what(); ; found = what()) {
        if (found !== null) return found;
        if (isLate) throw new Error(`waited in vain for ${what}\n${this.log.join('\n')}`);
        await new Promise<void>((resolve) => this.heard.push(resolve));
      }
    } finally {
      clearTimeout(late);
    }
  }

  async client(sid: number): Promise<RawClient> {
    const client = await RawClient.dial(this.running.get(sid)!.clientPort!);
    await client.open();
    return client;
  }

  async end(): Promise<void> {
    await Promise.all([...this.running.values()].map((server) => server.stop()));
    rmSync(this.folder, { recursive: true });
  }
}
