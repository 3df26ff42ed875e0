import { createServer } from 'node:net';
import { isPortTaken } from '@vivarium/platform';

export const LAST_PORT = 65_535;

/** True if the port is free. Also checks for programs that listen on all interfaces. */
export async function isFree(port: number): Promise<boolean> {
  for (const host of ['127.0.0.1', '::']) if (!(await canListen(port, host))) return false;
  return true;
}

function canListen(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    // Other errors, such as missing IPv6 support, would keep other programs from listening too.
    probe.once('error', (error) => resolve(!isPortTaken(error)));
    probe.listen({ host, port, exclusive: true }, () => probe.close(() => resolve(true)));
  });
}

/**
 * Returns the first free port, starting at `from`, that is not in `taken`, and adds it to `taken`. Calls `skipped` for
 * each port that another program uses.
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
  throw new Error(`no free port at or above ${from}`);
}
