import { type Acl, Perms, sha1 } from '@vivarium/jute';
import type { Access } from '../history/call.ts';

/** Returns a client's ACL id in the digest scheme: `user:hash`. */
function userOf(client: number): string {
  return `c${client}:${btoa(String.fromCharCode(...sha1(new TextEncoder().encode(passwordOf(client)))))}`;
}

/** Returns the credentials, `user:password`, that the client sends in its auth packet. */
export function passwordOf(client: number): string {
  return `c${client}:secret`;
}

const USERS: string[] = [];

export function aclFor(client: number, access: Access): Acl[] {
  if (access === 'open') return [{ perms: Perms.all, scheme: 'world', id: 'anyone' }];
  USERS[client] ??= userOf(client);
  return [{ perms: Perms.all, scheme: 'digest', id: USERS[client] }];
}
