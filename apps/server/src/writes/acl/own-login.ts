// The hash of Vivarium's own digest login has no salt, and its password opens ZooKeeper past all roles and masks. So a
// user without `reveal` sees it as `user:x`, and writes it in that form or as `auth`. ZooKeeper shows the hashes in an
// ACL to every client with ADMIN, so such a user cannot give ADMIN to others in an ACL that names the login.
import { type AclView, maskDigestId } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import type { SessionIdentities } from './lock-out.ts';

/** The schemes besides `digest` whose identities a server puts in the place of `auth`. */
const AUTHENTICATED: readonly string[] = ['sasl', 'x509'];

export interface OwnLogins {
  /** The digest ids of the dashboard's session. A shell's session may have more. */
  readonly digestIds: readonly string[];
}

/** Applies these rules to the ACLs that one user writes through the session `us`. */
export class RequestedAcls {
  readonly #own: OwnLogins;
  readonly #us: SessionIdentities;
  readonly #hiddenIds: readonly string[];
  readonly #isViewer: boolean;

  constructor(own: OwnLogins, us: SessionIdentities, hiddenIds: readonly string[], isViewer: boolean) {
    this.#isViewer = isViewer;
    this.#own = own;
    this.#us = us;
    this.#hiddenIds = hiddenIds;
  }

  /** Returns the ACL to send. `auth` is replaced now, because a login that a shell adds later would become part of it. */
  resolve(acl: readonly AclView[]): AclView[] {
    if (acl.every(({ scheme }) => scheme !== 'digest' && scheme !== 'auth')) return [...acl];
    const { digestIds } = this.#us;
    const expandsAuth = digestIds.some((id) => this.#hiddenIds.includes(id));
    return acl.flatMap((entry) => {
      const { scheme, id, perms } = entry;
      if (scheme === 'digest') {
        // A viewer's plan is never written. If its warnings depended on the hash, they would confirm a guessed password.
        const named = this.#isViewer ? maskDigestId(id) : id;
        return { scheme, id: this.#own.digestIds.find((own) => maskDigestId(own) === named) ?? id, perms };
      }
      if (scheme !== 'auth' || !expandsAuth) return entry;
      const digests = [...new Set(digestIds)].map((each) => ({ scheme: 'digest', id: each }));
      return [...digests, ...this.#otherLogins()].map((login) => ({ ...login, perms }));
    });
  }

  /** Whether a resolved ACL shows a hidden hash to somebody who cannot read it in the ACL `existing`. */
  exposes(acl: readonly AclView[], existing: readonly AclView[] | null): boolean {
    const named = this.#hiddenIds.filter((id) => names(acl, id));
    if (named.length === 0) return false;
    const others = acl.filter((entry) => isAdmin(entry) && !this.#isOwn(entry));
    return named.some((id) => {
      const knowing = existing !== null && names(existing, id) ? existing.filter(isAdmin) : [];
      const knows = (other: AclView): boolean =>
        knowing.some((each) => each.scheme === 'world' || isSameIdentity(each, other));
      return !others.every(knows);
    });
  }

  #otherLogins(): { readonly scheme: string; readonly id: string }[] {
    return (this.#us.identities ?? []).filter(({ scheme }) => AUTHENTICATED.includes(scheme));
  }

  #isOwn(entry: AclView): boolean {
    if (entry.scheme === 'digest') return this.#own.digestIds.includes(entry.id);
    return this.#otherLogins().some((login) => isSameIdentity(login, entry));
  }
}

function names(acl: readonly AclView[], digestId: string): boolean {
  return acl.some(({ scheme, id }) => scheme === 'digest' && id === digestId);
}

function isAdmin({ perms }: AclView): boolean {
  return (perms & Perms.admin) !== 0;
}

function isSameIdentity(a: Omit<AclView, 'perms'>, b: Omit<AclView, 'perms'>): boolean {
  return a.scheme === b.scheme && a.id === b.id;
}
