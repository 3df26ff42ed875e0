import { once } from 'node:events';
import {
  createServer,
  type Server as HttpServer,
  type IncomingMessage,
  type RequestListener,
  type ServerResponse,
} from 'node:http';
import { createServer as createSecureServer, type Server as HttpsServer } from 'node:https';
import { createServer as createPortServer, type Socket } from 'node:net';
import type { AdminConfig } from '../config/admin-settings.ts';
import { firstByteWithin, TLS_HANDSHAKE } from '../net/first-byte.ts';
import { handshakeOptions, TlsFiles } from '../net/tls-options.ts';
import { type AdminContext, answerCommand, notServing, PRIMARY_NAMES, PROTECTED } from './admin-commands.ts';
import { type AdminJsonObject, jsonText } from './json-text.ts';
import { RestoreCommand } from './restore-command.ts';
import { refuseLogin, SnapshotCommand } from './snapshot-command.ts';

const MAX_CONNECTIONS = 100;
const METHODS = ['GET', 'HEAD', 'POST', 'OPTIONS'];

export interface AdminServer {
  readonly port: number;
  close(): void;
}

/**
 * Starts the AdminServer, which answers commands over HTTP or HTTPS like Apache's.
 *
 * @param context returns the server state for the answers; null until the member has started serving clients
 * @throws the system's error if the port is not available, ConfigError for unusable certificates
 */
export async function openAdminServer(
  config: AdminConfig,
  context: () => AdminContext | null,
): Promise<AdminServer> {
  const limited = { snapshots: new SnapshotCommand(config), restores: new RestoreCommand(config) };
  const web = await webServers(config, (request, response) => {
    answer(config, limited, context(), request, response);
  });
  // A plain TCP server owns the port and hands each connection to the HTTP or the HTTPS server.
  const open = new Set<Socket>();
  const server = createPortServer((socket) => {
    open.add(socket);
    socket.on('error', () => {}).once('close', () => open.delete(socket));
    if (web.secure === null || web.plain === null) (web.secure ?? web.plain)?.emit('connection', socket);
    else sort(socket, web.secure, web.plain, config.idleTimeoutMs);
  });
  server.maxConnections = MAX_CONNECTIONS;
  server.listen(config.port, config.host);
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('a TCP port has a number');
  const close = () => {
    server.close();
    for (const socket of open) socket.destroy();
  };
  return { port: address.port, close };
}

/** Handlers of the commands that need a login. */
interface ProtectedCommands {
  readonly snapshots: SnapshotCommand;
  readonly restores: RestoreCommand;
}

type WebServer = HttpServer | HttpsServer;

/**
 * Creates the HTTPS and HTTP servers. A server that is disabled is returned as null. The servers never listen: the
 * caller hands them sockets.
 */
async function webServers(
  { idleTimeoutMs, tls }: AdminConfig,
  handle: RequestListener,
): Promise<{ readonly secure: WebServer | null; readonly plain: WebServer | null }> {
  const options = { keepAliveTimeout: idleTimeoutMs };
  const plain = tls === null || tls.acceptsPlain ? createServer(options, handle) : null;
  let secure: WebServer | null = null;
  if (tls !== null) {
    const files = (await TlsFiles.open(tls.keys)).read();
    secure = createSecureServer({ ...options, ...files, ...handshakeOptions(tls.keys) }, handle);
  }
  for (const each of [plain, secure]) each?.setTimeout(idleTimeoutMs);
  return { secure, plain };
}

/** Hands a connection to the HTTPS server if its first byte starts a TLS handshake, otherwise to the HTTP server. */
function sort(socket: Socket, secure: WebServer, plain: WebServer, idleMs: number): void {
  firstByteWithin(idleMs, socket).then(
    (first) => {
      if (first === null) socket.destroy();
      else (first === TLS_HANDSHAKE ? secure : plain).emit('connection', socket);
    },
    () => {},
  );
}

function answer(
  { commandUrl }: AdminConfig,
  limited: ProtectedCommands,
  context: AdminContext | null,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  const [path = '', query = ''] = (request.url ?? '').split('?', 2);
  const name = commandIn(path, commandUrl);
  const { method = '' } = request;
  if (name === null) end(response, 404, 'text/plain', `only ${commandUrl}\n`);
  else if (!METHODS.includes(method)) response.writeHead(405, { allow: METHODS.join(', ') }).end();
  else if (method === 'OPTIONS') response.writeHead(200, { allow: METHODS.join(', ') }).end();
  else if (name === '') end(response, 200, 'text/html', links(commandUrl));
  else if (PROTECTED.has(name))
    void answerProtected(name, new URLSearchParams(query), limited, context, request, response);
  else if (method === 'POST') endJson(response, 405, { command: name, error: 'Only GET is allowed' });
  else endJson(response, 200, answerCommand(name, new URLSearchParams(query), context));
}

async function answerProtected(
  name: string,
  parameters: URLSearchParams,
  { snapshots, restores }: ProtectedCommands,
  context: AdminContext | null,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const command = PROTECTED.get(name) ?? name;
  const expected = command === 'restore' ? 'POST' : 'GET';
  const isExpected = (request.method === 'POST') === (expected === 'POST');
  // Close the connection after every POST, so that the upload of a refused client need not be read.
  if (request.method === 'POST') response.setHeader('connection', 'close');
  if (context === null || !context.member.view().serving) {
    endJson(response, 200, notServing(name));
    return;
  }
  const refused = refuseLogin(request, context);
  if (refused !== null) endJson(response, refused.status, { command: name, error: refused.error });
  else if (!isExpected) endJson(response, 405, { command: name, error: `Only ${expected} is allowed` });
  else if (command === 'restore') {
    const result = await restores.answer(request, response, context);
    if (typeof result === 'number') endJson(response, 200, { last_zxid: result, command, error: null });
    else endJson(response, result.status, { command, error: result.error });
  } else {
    const result = await snapshots.answer(parameters, response, context);
    if (result !== null) endJson(response, result.status, { command, error: result.error });
  }
}

/**
 * Returns the command name in a URL path: "" for the list of all commands, null if the path is not below `commandUrl`.
 */
function commandIn(path: string, commandUrl: string): string | null {
  if (path !== commandUrl && !path.startsWith(`${commandUrl}/`)) return null;
  try {
    return decodeURIComponent(path.slice(commandUrl.length + 1));
  } catch (error) {
    if (!(error instanceof URIError)) throw error;
    return null;
  }
}

function endJson(response: ServerResponse, status: number, fields: AdminJsonObject): void {
  end(response, status, 'application/json', jsonText(fields));
}

function end(response: ServerResponse, status: number, type: string, text: string): void {
  response.writeHead(status, { 'content-type': type, 'content-length': Buffer.byteLength(text) }).end(text);
}

function links(commandUrl: string): string {
  return PRIMARY_NAMES.map((name) => `<a href="${commandUrl}/${name}">${name}</a>\n<br/>\n`).join('');
}
