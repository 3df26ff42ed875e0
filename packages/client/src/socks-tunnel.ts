import { connect, isIPv4, isIPv6, type Socket } from 'node:net';
import { formatEndpoint } from './connect-string.ts';
import type { Secret } from './login/credentials.ts';
import type { Endpoint } from './machine/host-list.ts';
import { RelayedSocket } from './relayed-socket.ts';

/** A SOCKS5 proxy (RFC 1928), such as the one that `ssh -D` opens. */
export interface SocksProxy {
  readonly host: string;
  readonly port: number;
  /** A Unix socket to use instead of `host` and `port`. Internal; it may change. */
  readonly socketPath?: string | undefined;
  /** For a proxy that requires a login (RFC 1929). */
  readonly username?: string;
  readonly password?: Secret;
}

/** A failure of the proxy itself. It says nothing about the server behind the proxy. */
export class ProxyError extends Error {
  override readonly name = 'ProxyError';
  readonly fault: keyof typeof FAULTS;
  /** `host:port` of the proxy. */
  readonly proxy: string;

  constructor(fault: ProxyError['fault'], proxy: Endpoint, cause?: unknown) {
    super(`the proxy ${formatEndpoint(proxy)} ${FAULTS[fault]}`, { cause });
    this.fault = fault;
    this.proxy = formatEndpoint(proxy);
  }
}

const FAULTS = {
  down: 'is not responding; start the proxy or the ssh -D tunnel',
  'not-socks': 'does not speak SOCKS5; check its port',
  login: 'rejected the credentials; check the user name and password',
} as const;

/** Error code for a server that the proxy did not connect to, without giving a cause that has a system code. */
export const NOT_FORWARDED = 'ENOTFORWARDED';

/** Shorter than the timeouts of callers, so that they do not blame the server for a proxy that hangs. */
const GREETING_MS = 2_500;
const VERSION = 5;
const NO_LOGIN = 0;
const PASSWORD_LOGIN = 2;
const CONNECT = 1;
const ADDRESS = { ipv4: 1, name: 3, ipv6: 4 } as const;
const REPLY_CODES: Readonly<Record<number, string>> = {
  3: 'ENETUNREACH',
  4: 'EHOSTUNREACH',
  5: 'ECONNREFUSED',
  6: 'ETIMEDOUT',
};

/** A connection to a server through a proxy. Emits `connect` when the proxy has reached the server. */
export class SocksTunnel extends RelayedSocket {
  readonly #proxy: SocksProxy;
  #socket: Socket | null = null;

  constructor(proxy: SocksProxy, server: Endpoint) {
    super();
    this.#proxy = proxy;
    this.#open(server).then(
      (socket) => this.#relay(socket),
      (error: Error) => this.destroy(error),
    );
  }

  /** The connection to the proxy. */
  get socket(): Socket | null {
    return this.#socket;
  }

  override _read(): void {
    if (!this.connecting) this.#socket?.resume();
  }

  override _write(chunk: Buffer, encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    if (!this.connecting) this.#socket?.write(chunk, done);
    else this.once('connect', () => this._write(chunk, encoding, done));
  }

  override _final(done: () => void): void {
    this.#socket?.end();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#socket?.destroy();
    done(error);
  }

  async #open(server: Endpoint): Promise<Socket> {
    const request = Buffer.from([VERSION, CONNECT, 0, ...addressOf(server.host), 0, 0]);
    request.writeUInt16BE(server.port, request.length - 2);
    const socket = await this.#greet();
    socket.write(request);
    const reply = await readReply(socket);
    if (reply === 0) return socket;
    socket.destroy();
    // OpenSSH sends no reply if it cannot reach the server; it closes the connection. So does a proxy that has just
    // ended, and only a second greeting distinguishes the two.
    if (reply === null && !this.destroyed) await this.#greet();
    const message = `the proxy ${formatEndpoint(this.#proxy)} could not connect to it`;
    throw Object.assign(new Error(message), { code: REPLY_CODES[reply ?? 1] ?? NOT_FORWARDED });
  }

  /** Connects to the proxy and logs in. @throws ProxyError */
  async #greet(): Promise<Socket> {
    const proxy = this.#proxy;
    const { host, port, socketPath, username } = proxy;
    const address = socketPath === undefined ? { host, port, noDelay: true } : { path: socketPath };
    const socket = connect(address).on('error', () => undefined);
    this.#socket = socket;
    let isGreeted = false;
    // Poll for input once more after the timeout, in case this process was busy while the answer arrived.
    const timer = setTimeout(() => setImmediate(() => isGreeted || socket.destroy()), GREETING_MS);
    try {
      const methods = username === undefined ? [NO_LOGIN] : [NO_LOGIN, PASSWORD_LOGIN];
      socket.write(Uint8Array.of(VERSION, methods.length, ...methods));
      const choice = await read(socket, 2);
      if (choice === null) throw new ProxyError('down', proxy, socket.errored);
      if (choice[0] !== VERSION) throw new ProxyError('not-socks', proxy);
      if (!methods.includes(choice[1] as number)) throw new ProxyError('login', proxy);
      if (choice[1] === PASSWORD_LOGIN) {
        socket.write(loginOf(proxy));
        if ((await read(socket, 2))?.[1] !== 0) throw new ProxyError('login', proxy);
      }
      isGreeted = true;
      return socket;
    } finally {
      clearTimeout(timer);
    }
  }

  #relay(socket: Socket): void {
    if (this.destroyed) return;
    socket.on('data', (chunk) => this.push(chunk) || socket.pause());
    socket.on('error', (error) => this.destroy(error));
    socket.on('close', () => this.push(null));
    this.markConnected();
  }
}

/** Reads the reply to CONNECT, including the bound address. Returns its code; null if the connection ends first. */
async function readReply(socket: Socket): Promise<number | null> {
  const head = await read(socket, 5);
  if (head === null) return null;
  const [, code = 1, , type, first = 0] = head;
  if (code !== 0) return code;
  const addressLeft = type === ADDRESS.name ? first : type === ADDRESS.ipv6 ? 15 : 3;
  return (await read(socket, addressLeft + 2)) === null ? null : 0;
}

/** Reads exactly `count` bytes and leaves the rest in the socket. Resolves to null if the connection ends first. */
function read(socket: Socket, count: number): Promise<Buffer | null> {
  return new Promise((resolve) => {
    const end = (bytes: Buffer | null): void => {
      socket.off('readable', attempt).off('close', closed);
      resolve(bytes?.length === count ? bytes : null);
    };
    const closed = (): void => end(null);
    const attempt = (): void => {
      const bytes = socket.read(count) as Buffer | null;
      if (bytes !== null) end(bytes);
    };
    if (socket.destroyed) resolve(null);
    else socket.on('readable', attempt).on('close', closed);
  });
}

/** @throws ProxyError if the password cannot be read, or if the login does not fit the protocol */
function loginOf(proxy: SocksProxy): Uint8Array {
  const { username = '', password = '' } = proxy;
  try {
    const secret = typeof password === 'function' ? password() : password;
    return Uint8Array.of(1, ...withLength(username), ...withLength(secret));
  } catch (cause) {
    throw new ProxyError('login', proxy, cause);
  }
}

function withLength(text: string | Uint8Array): number[] {
  const bytes = Buffer.from(text);
  if (bytes.length > 255) throw new RangeError('SOCKS5 allows names and passwords of at most 255 bytes');
  return [bytes.length, ...bytes];
}

function addressOf(host: string): number[] {
  if (isIPv4(host)) return [ADDRESS.ipv4, ...host.split('.').map(Number)];
  if (!isIPv6(host) || host.includes('%')) return [ADDRESS.name, ...withLength(host)];
  // The URL parser rewrites an embedded IPv4 address as two groups.
  const halves = new URL(`http://[${host}]`).hostname.slice(1, -1).split('::');
  const [left = [], right = []] = halves.map((half) => half.split(':').filter(Boolean));
  const groups = [...left, ...Array<string>(8 - left.length - right.length).fill('0'), ...right];
  return [ADDRESS.ipv6, ...Buffer.from(groups.map((group) => group.padStart(4, '0')).join(''), 'hex')];
}
