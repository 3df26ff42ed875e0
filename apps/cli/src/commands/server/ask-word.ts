import { connect as connectPlain, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { loadClientTls } from '@vivarium/host';
import type { ClientAddress } from './client-address.ts';
import type { LauncherEnvironment } from './config-path.ts';

const TIMEOUT_MS = 5000;
const ANSWER_MAX_BYTES = 1024 * 1024;

/** Sends a four-letter command; returns null if the server does not answer within 5 s. */
export async function askWord(
  address: ClientAddress,
  word: string,
  env: LauncherEnvironment,
): Promise<string | null> {
  const socket = await open(address, env);
  return new Promise((resolve) => {
    let answer = '';
    socket.setEncoding('utf8');
    socket.setTimeout(TIMEOUT_MS, () => socket.destroy());
    socket.on(address.secure ? 'secureConnect' : 'connect', () => socket.write(word));
    socket.on('data', (text: string) => {
      answer += text;
      if (answer.length > ANSWER_MAX_BYTES) socket.destroy();
    });
    socket.on('error', () => {});
    socket.on('close', () => resolve(answer === '' ? null : answer));
  });
}

/**
 * Connects to a client port. With TLS, the key store and trust store are read from CLIENT_JVMFLAGS, as in Apache's
 * script.
 */
async function open({ host, port, secure }: ClientAddress, env: LauncherEnvironment): Promise<Socket> {
  if (!secure) return connectPlain({ host, port });
  return connectTls({ host, port, ...(await loadClientTls(env)) });
}
