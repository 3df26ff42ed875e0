import type { Route } from './dial.ts';
import type { Endpoint } from './machine/host-list.ts';
import { ServerConnection, type TlsSource } from './socket.ts';

const DEADLINE_MS = 2_000;
const LONGEST_ANSWER = 64 * 1024;

/** Sends a four-letter command on its own connection. Resolves to null when there is no answer within two seconds. */
export function askServer(
  server: Endpoint,
  command: string,
  tls: TlsSource,
  route: Route,
): Promise<string | null> {
  return new Promise((resolve) => {
    let answer = '';
    const end = (): void => {
      clearTimeout(timer);
      connection.hangUp();
      resolve(answer === '' ? null : answer);
    };
    const timer = setTimeout(end, DEADLINE_MS);
    const connection = new ServerConnection(server, tls, route, {
      up: () => connection.send(new TextEncoder().encode(command)),
      received: (bytes) => {
        answer += new TextDecoder('latin1').decode(bytes);
        if (answer.length > LONGEST_ANSWER) end();
      },
      down: end,
    });
  });
}
