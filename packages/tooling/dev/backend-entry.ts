// Runs `vivarium up` behind Vite. Only `npm run dev` starts this file, and nothing in the product imports it.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { runCommandLine } from '../../../apps/cli/src/index.ts';
import { Dispatcher } from '../../../apps/server/src/http/dispatcher/dispatcher.ts';
import { DashboardServer } from '../../../apps/server/src/main/server.ts';
import { keepSessions } from './keep-sessions.ts';
import type { Address, BackendMessage, Handover } from './messages.ts';

function send(message: BackendMessage): void {
  if (process.connected) process.send?.(message);
}

/** Replaces port 0 with a free one. Rejects with EADDRINUSE if the port is taken. */
async function freeAddress(wanted: Address): Promise<Address> {
  const probe = createServer((socket) => socket.destroy()).listen(wanted);
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return { ...wanted, port };
}

/**
 * Leaves the dashboard's address to Vite, and listens on any loopback port instead. The server regards Vite's port as
 * its own, so `--port`, `--open`, the printed URL and the cookie's name work as usual.
 */
function listenBehindVite(chosen: Address | null): void {
  const { listen } = Dispatcher.prototype;
  Dispatcher.prototype.listen = async function (host, port) {
    const page = chosen ?? (await freeAddress({ host, port }));
    send({ kind: 'listening', page, backendPort: await listen.call(this, '127.0.0.1', 0) });
    if (process.connected) await Promise.race([once(process, 'message'), once(process, 'disconnect')]);
    return page.port;
  };
}

async function run({ sessions, page, webRoot }: Handover): Promise<void> {
  if (!process.connected) return;
  send({ kind: 'loaded' });
  keepSessions(sessions, (changed) => send({ kind: 'sessions', sessions: changed }));
  listenBehindVite(page);
  const { open } = DashboardServer;
  DashboardServer.open = (options) => open({ ...options, webRoot });
  process.exit(await runCommandLine(['up', ...process.argv.slice(2)]));
}

// Unlike a signal, closing the channel also shuts down in order on Windows, and after the parent was killed.
process.once('disconnect', () => process.emit('SIGTERM', 'SIGTERM') || process.exit());
process.once('message', (handover) => void run(handover as Handover));
