import type { DeclaredAccess, DeclaredEnsemble, DeclaredTeam } from '@vivarium/config';
import type { Person, Principal } from '../../../src/base/principal.ts';
import type { TeamSettings } from '../../../src/base/team-settings.ts';

/** Returns an ensemble declaration with a name, an address and otherwise defaults; `more` overrides them. */
export function declared(name: string, more: Partial<DeclaredEnsemble> = {}): DeclaredEnsemble {
  return {
    name,
    title: null,
    tag: null,
    connect: '127.0.0.1:1',
    auth: [],
    tls: null,
    watch: {},
    writes: { mode: null, protect: [], isReasonRequired: false, approval: 'none' },
    mask: [],
    ...more,
  };
}

/** Builds a rule for the `access:` section of the configuration file. The rule has no line number yet. */
export function line(
  role: DeclaredAccess['role'],
  to: readonly string[],
  on: readonly string[],
  below: readonly string[] = [],
): Omit<DeclaredAccess, 'line'> {
  return { role, to, on, below };
}

/** A configuration that a test can change, to simulate a reload of the file. */
export class TestSettings implements TeamSettings {
  readonly #listeners: ((team: DeclaredTeam) => void)[] = [];
  #team: DeclaredTeam;

  constructor(ensembles: readonly DeclaredEnsemble[], access: readonly Omit<DeclaredAccess, 'line'>[]) {
    this.#team = {
      server: {
        listen: { host: '127.0.0.1', port: 0 },
        publicUrl: new URL('http://127.0.0.1'),
        tls: null,
        trustedProxies: [],
        metrics: null,
        reach: [],
        dataDir: '/tmp',
      },
      signIn: { oidc: null, local: true, proxy: null, session: { idleMs: 1_800_000, longestMs: 43_200_000 } },
      ensembles,
      access: numbered(access),
      alerts: null,
    };
  }

  readonly current = (): DeclaredTeam => this.#team;

  readonly onChange = (listener: (team: DeclaredTeam) => void): void => {
    this.#listeners.push(listener);
  };

  /** Replaces the rules of `access:`. */
  grant(access: readonly Omit<DeclaredAccess, 'line'>[]): void {
    this.change({ access: numbered(access) });
  }

  change(changed: Partial<DeclaredTeam>): void {
    this.#team = { ...this.#team, ...changed };
    for (const listener of this.#listeners) listener(this.#team);
  }
}

const numbered = (access: readonly Omit<DeclaredAccess, 'line'>[]): DeclaredAccess[] =>
  access.map((each, index) => ({ ...each, line: index + 1 }));

/** Returns a signed-in user who has only the rights that the access rules grant. */
export function signedIn(id: string, ...groups: string[]): Principal & { readonly person: Person } {
  const name = id.slice(id.indexOf(':') + 1);
  return { who: name, rights: [], person: { id, name, groups } };
}
