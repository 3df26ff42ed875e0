import { type ServerResponse, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { tooLarge } from '../../base/faults.ts';

/** Largest request line and headers, bytes. Two paths of `PATH_BYTES_MAX` fit, at three characters for each byte. */
export const HEADER_BYTES_MAX = 65_536;

const STATUS: Readonly<Record<string, number>> = {
  HPE_HEADER_OVERFLOW: 431,
  HPE_CHUNK_EXTENSIONS_OVERFLOW: 413,
  ERR_HTTP_REQUEST_TIMEOUT: 408,
};

/** Answers a request that Node.js could not read, as Node.js would, but names the limit in the body of a 431. */
export function refuseUnreadable(
  { code = '' }: NodeJS.ErrnoException,
  socket: Duplex & { readonly _httpMessage?: ServerResponse | null },
): void {
  // Do not write into the middle of a response.
  if (socket.writable && socket._httpMessage?.headersSent !== true) {
    const status = STATUS[code] ?? 400;
    const body = status === 431 ? JSON.stringify(tooLarge('ADDRESS').fault) : '';
    const head = [
      `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
      'Connection: close',
      'Content-Type: application/json',
      `Content-Length: ${Buffer.byteLength(body)}`,
    ];
    socket.write(`${head.join('\r\n')}\r\n\r\n${body}`);
  }
  socket.destroy();
}
