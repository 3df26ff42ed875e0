import { dialTls, type Endpoint, type Route } from '@vivarium/client';

const TLS_HINT_MS = 1_500;
/** Makes the greeting 10 KiB long. A plain port logs its length, by which the reader of logs knows it as ours. */
const PADDING = Array.from({ length: 40 }, (_, index) => `vivarium-${index}`.padEnd(255, '-'));

/** Whether a port speaks TLS. Also true if the server rejects the handshake with a TLS alert. Sends no other data. */
export function speaksTls(server: Endpoint, route: Route): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = dialTls(server, { rejectUnauthorized: false, ALPNProtocols: PADDING }, route);
    const end = (speaks: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(speaks);
    };
    const timer = setTimeout(() => end(false), TLS_HINT_MS);
    socket.once('secureConnect', () => end(true));
    socket.on('error', ({ code = '' }: NodeJS.ErrnoException) => end(code.includes('ALERT')));
    socket.once('close', () => end(false));
  });
}
