import { residentKiB } from '../bench/process-memory.ts';
import { freshDirectory, type ServerKind, startServer } from '../harness/index.ts';
import { type SocketFuzzResult, socketFuzz } from './socket-fuzz.ts';

const RSS_GROWTH_MAX_KIB = 64 * 1024;
/** Log output that indicates an internal error. */
const TROUBLE = /unhandled|assert|TypeError|RangeError|at .*\.js:\d+/i;
const SECOND_SEED = 1_000;

export interface FuzzReport extends SocketFuzzResult {
  readonly growthKiB: number;
  readonly problems: readonly string[];
}

/**
 * Starts a server and sends it mutated frames. Reports a problem if the server exits, logs internal errors, or its
 * memory grows too much.
 */
export async function fuzzServer(kind: ServerKind, seed: number, frames: number): Promise<FuzzReport> {
  const server = await startServer({
    kind,
    config: { maxClientCnxns: '0', extendedTypesEnabled: 'true' },
    dir: freshDirectory('fuzz'),
  });
  const { pid } = server;
  try {
    // Warm up first, so that the initial memory of the process does not count as growth.
    await socketFuzz(server.port, seed, frames / 10);
    const before = residentKiB(pid);
    const result = await socketFuzz(server.port, seed + SECOND_SEED, frames);
    const problems: string[] = [];
    if (server.pid !== pid) return { ...result, growthKiB: 0, problems: ['the server ended'] };
    const growthKiB = residentKiB(pid) - before;
    if (growthKiB > RSS_GROWTH_MAX_KIB) problems.push(`RSS grew by ${growthKiB} KiB`);
    const trouble = TROUBLE.exec(server.logs());
    if (trouble !== null) problems.push(`its log tells of trouble: ${trouble[0]}`);
    return { ...result, growthKiB, problems };
  } finally {
    await server.stop();
  }
}
