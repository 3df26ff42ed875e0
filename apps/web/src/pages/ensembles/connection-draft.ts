import { confirmUnload, tabStorage } from '../../shared/browser-storage.ts';
import type { ConnectionFields } from './connection-fields.ts';

const KEY = 'vivarium.newConnection';
/** Hosts, ports and a chroot. Any other text may contain a login. */
const PLAIN_ADDRESS =
  /^(?:[a-z\d]+:\/\/)?(?:(?:[\w.-]+|\[[\da-f:]+\])(?::\d*)?(?:, ?|(?=\/)|$))*(?:\/[\w./-]*)?$/i;

let inMemory: Partial<ConnectionFields> | null = null;

const ifPlain = (text: string): string => (PLAIN_ADDRESS.test(text.trim()) ? text : '');

/** Returns what was typed for a connection that has not been added yet. */
export function connectionDraft(): Partial<ConnectionFields> {
  // Trust the type: only this file writes the entry.
  return inMemory ?? (tabStorage.getJson(KEY) as Partial<ConnectionFields> | null) ?? {};
}

/** Keeps no password or private key. Pasted text may contain one, so it never reaches the browser's storage. */
export function keepConnectionDraft(fields: ConnectionFields): void {
  const { password: _password, proxyPassword: _proxyPassword, own: _own, ...kept } = fields;
  inMemory = kept;
  const { ca: _ca, user: _user, servers, proxy, ...stored } = kept;
  tabStorage.set(KEY, JSON.stringify({ ...stored, servers: ifPlain(servers), proxy: ifPlain(proxy) }));
}

export function dropConnectionDraft(): void {
  inMemory = null;
  tabStorage.remove(KEY);
}

confirmUnload(() => {
  const servers = inMemory?.servers ?? '';
  return ifPlain(servers) !== servers;
});
