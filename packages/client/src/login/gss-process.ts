// Entry point of the process that calls the GSSAPI library for one identity. Its environment names keytab and cache.
import { type GssContext, GssLibrary } from './gss-library.ts';
import type { GssReply, GssRequest } from './gss-worker.ts';
import { KerberosFailed } from './kerberos-fault.ts';

/** Bit of the server's offer and of our choice: no integrity or privacy layer (RFC 4752, 3.3). ZooKeeper has none. */
const NO_SECURITY_LAYER = 1;

const loading = GssLibrary.load(process.argv[2] === 'keytab');
const logins = new Map<number, { readonly handles: GssContext; isEstablished: boolean }>();

function answer(gss: GssLibrary, request: GssRequest): { token: Uint8Array; isLast: boolean } {
  if (request.type === 'begin') {
    const { principal, service } = request;
    const host = service.split('/')[1];
    const realm = service.includes('@') || host === undefined ? '' : `@${gss.realmOf(host)}`;
    const handles = gss.open(principal, service + realm);
    logins.set(request.login, { handles, isEstablished: false });
    return { token: gss.step(handles, null).token, isLast: false };
  }
  const login = logins.get(request.login);
  if (request.type === 'end') {
    if (login !== undefined) gss.close(login.handles);
    logins.delete(request.login);
    return { token: new Uint8Array(), isLast: true };
  }
  if (login === undefined) throw new Error('the login has ended');
  if (!login.isEstablished) {
    const { token, isDone } = gss.step(login.handles, request.token);
    login.isEstablished = isDone;
    return { token, isLast: false };
  }
  const [layers = 0] = gss.unwrap(login.handles, request.token);
  if ((layers & NO_SECURITY_LAYER) === 0) throw new Error('the server requires a SASL security layer');
  return { token: gss.wrap(login.handles, Uint8Array.of(NO_SECURITY_LAYER, 0, 0, 0)), isLast: true };
}

async function reply(request: GssRequest): Promise<GssReply> {
  try {
    return answer(await loading, request);
  } catch (error) {
    const about = (error as Error).message;
    return { fault: error instanceof KerberosFailed ? error.kerberos : { code: 'other', about } };
  }
}

const send = (message: GssReply | 'ready'): unknown => process.send?.(message, () => undefined);

// Ctrl C reaches the whole process group, but in `vivarium cli` it only interrupts a command.
process.on('SIGINT', () => undefined);
await loading.catch(() => undefined);
process.on('message', (request: GssRequest) => void reply(request).then(send));
send('ready');
