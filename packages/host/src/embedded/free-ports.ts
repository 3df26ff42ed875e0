import { createServer } from 'node:net';

export const LAST_PORT = 65_535;

/** True if the port is free. Also checks for programs that listen on all interfaces. */
export async function isFree(port: number): Promise<boolean> {
  for (const host of ['127.0.0.1', '::']) if (!(await canListen(port, host))) return false;
  return true;
}

function canListen(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    // Only EADDRINUSE means taken. On a machine without IPv6, for example, no other program can listen there either.
    probe.once('error', (error: NodeJS.ErrnoException) => resolve(error.code !== 'EADDRINUSE'));
    probe.listen({ host, port, exclusive: true }, () => probe.close(() => resolve(true)));
  });
}

/**
 * Returns the first free port from `from` on that is not in `taken`, and adds it there. Calls `skipped` for ports of
 * other programs.
 */
export async function takeFreePort(
  from: number,
  taken: Set<number>,
  skipped?: (port: number) => void,
): Promise<number> {
  for (let port = from; port <= LAST_PORT; port += 1) {
    if (taken.has(port)) continue;
    taken.add(port);
    if (!(await isFree(port))) {
      skipped?.(port);
      continue;
    }
    return port;
  }
  throw new Error(`no port from ${from} upwards is free`);
}
