import { NEWEST_KIND } from '../harness/apache-versions.ts';
import { type Ensemble, freshDirectory, startEnsemble, startServer } from '../harness/index.ts';
import type { Target } from './figures.ts';

/** The measured system: one server or an ensemble of three, each member in its own process. */
export interface Subject {
  /** Client ports; the connections are distributed over them. */
  readonly ports: readonly number[];
  readonly pids: readonly (number | undefined)[];
  readonly startedInMs: number;
  /** The ensemble that is measured; null if a single server is measured. */
  readonly ensemble: Ensemble | null;
  /** Stops all members and starts them again with the same data. */
  restart(): Promise<Subject>;
  stop(): Promise<void>;
}

export type Subjects = Readonly<Record<Target, Subject>>;

/** Removes the limit of connections per address. All other settings, except ports and directories, are defaults. */
const CONFIG = { maxClientCnxns: '0' };
const KINDS = { apache: NEWEST_KIND, vivarium: 'vivarium' } as const;
const TICK_TIME_MS = 2_000;
const READY_TIMEOUT_MS = 300_000;

export function startSubject(kind: Target, members: number): Promise<Subject> {
  return members === 1 ? startSingle(kind) : startMembers(kind, members);
}

async function startSingle(kind: Target): Promise<Subject> {
  const server = await startServer({
    kind: KINDS[kind],
    config: CONFIG,
    dir: freshDirectory(`bench-${kind}`),
    readyTimeoutMs: READY_TIMEOUT_MS,
  });
  const subject = (): Subject => ({
    ports: [server.port],
    pids: [server.pid],
    startedInMs: server.startedInMs,
    ensemble: null,
    restart: async () => {
      await server.restart();
      return subject();
    },
    stop: async () => {
      await server.stop();
    },
  });
  return subject();
}

/** Starts an ensemble. `settings` are added to the configuration that all benchmarks share. */
export async function startMembers(
  kind: Target,
  members: number,
  settings: Readonly<Record<string, string>> = {},
): Promise<Subject> {
  const startedMs = performance.now();
  const ensemble = await startEnsemble({
    members: Array.from({ length: members }, () => KINDS[kind]),
    tickTimeMs: TICK_TIME_MS,
    config: { ...CONFIG, initLimit: '10', syncLimit: '5', ...settings },
    label: 'bench',
  });
  const servers = ensemble.members.map((member) => member.server);
  const subject = (startedInMs: number): Subject => ({
    ports: servers.map((server) => server.port),
    pids: servers.map((server) => server.pid),
    startedInMs,
    ensemble,
    restart: async () => {
      await Promise.all(servers.map((server) => server.stop()));
      const againMs = performance.now();
      for (const server of servers) server.launch();
      await ensemble.untilServing(READY_TIMEOUT_MS);
      return subject(performance.now() - againMs);
    },
    stop: async () => {
      await Promise.all(servers.map((server) => server.stop()));
    },
  });
  return subject(performance.now() - startedMs);
}
