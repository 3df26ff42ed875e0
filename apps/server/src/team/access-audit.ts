import { join } from 'node:path';
import type { DeclaredTeam } from '@vivarium/config';
import Type from 'typebox';
import { Accounts } from '../auth/login/accounts.ts';
import { ApiTokens } from '../auth/login/api-tokens.ts';
import { CONFIGURATION } from '../auth/login/change-authors.ts';
import { SerialQueue } from '../base/serial-queue.ts';
import type { AuditLog } from '../storage/audit/audit-log.ts';
import { type AuditedList, SharedList } from '../storage/files/shared-list.ts';

/** Interval between checks for changes that `vivarium account` and `vivarium token` have made, ms. */
const CHECK_MS = 1_000;

/** `roles.json` has one such entry, or none before the first start. */
const rolesSchema = Type.Object({ grants: Type.Array(Type.String()) });

interface AccessAuditDeps {
  readonly team: () => DeclaredTeam;
  readonly audit: AuditLog;
  readonly log: (text: string) => void;
}

/** Records the changes to accounts, tokens and roles in the audit log, including those made while no server ran. */
export class AccessAudit {
  readonly #deps: AccessAuditDeps;
  readonly #roles: SharedList<typeof rolesSchema>;
  readonly #lists: readonly AuditedList[];
  readonly #queue = new SerialQueue();
  /** IDs of the recorded changes, so that none is recorded again if its file cannot be updated. */
  readonly #recorded = new Set<string>();
  /** The grants that `roles.json` has, as JSON; null until they have been compared. */
  #storedGrants: string | null = null;
  #lastFailure: string | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(deps: AccessAuditDeps) {
    const { dataDir } = deps.team().server;
    this.#deps = deps;
    this.#roles = new SharedList(join(dataDir, 'roles.json'), rolesSchema, false);
    this.#lists = [
      new Accounts(dataDir, Date.now).changes,
      new ApiTokens(dataDir, Date.now).changes,
      this.#roles,
    ];
  }

  start(): Promise<void> {
    this.#timer = setInterval(() => void this.record(), CHECK_MS).unref();
    return this.record();
  }

  /** Records what has changed so far. A failure is logged, and the next check tries again. */
  record(): Promise<void> {
    return this.#queue.run(async () => {
      const failures: string[] = [];
      for (const step of [() => this.#compareRoles(), () => this.#copyChanges()])
        await step().catch((error: Error) => failures.push(error.message));
      const [failure = null] = failures;
      if (failure !== null && failure !== this.#lastFailure)
        this.#deps.log(`changes to accounts, tokens or roles could not be audited yet: ${failure}`);
      this.#lastFailure = failure;
    });
  }

  async close(): Promise<void> {
    if (this.#timer === undefined) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    await this.record();
  }

  async #compareRoles(): Promise<void> {
    const grants = grantsOf(this.#deps.team());
    if (JSON.stringify(grants) === this.#storedGrants) return;
    // Without earlier roles, there is no change to report.
    await this.#roles.change(([before = { grants }], note) => {
      const [earlier, current] = [new Set(before.grants), new Set(grants)];
      for (const about of earlier)
        if (!current.has(about)) note({ ...CONFIGURATION, op: 'role revoke', about });
      for (const about of current)
        if (!earlier.has(about)) note({ ...CONFIGURATION, op: 'role grant', about });
      return [{ grants }];
    });
    this.#storedGrants = JSON.stringify(grants);
  }

  async #copyChanges(): Promise<void> {
    const pending = this.#lists.map((list) => ({ list, changes: list.unaudited() }));
    const fresh = pending
      .flatMap(({ changes }) => changes)
      .filter(({ id }) => !this.#recorded.has(id))
      .sort((a, b) => a.madeAt.localeCompare(b.madeAt));
    await this.#deps.audit.recordGuards(
      fresh.map(({ who, from, op, about, madeAt }) => ({ who, from, connection: '', op, about, madeAt })),
    );
    for (const { id } of fresh) this.#recorded.add(id);
    for (const { list, changes } of pending) if (changes.length > 0) await list.markAudited(this.#recorded);
  }
}

/**
 * Returns one text for each role that a subject has on an ensemble, in the keys of vivarium.yaml. Tags are resolved,
 * because changing an ensemble's tag changes who has a role there.
 */
function grantsOf({ access, ensembles }: DeclaredTeam): string[] {
  const namesOf = (target: string): string[] =>
    target.startsWith('tag:')
      ? ensembles.flatMap(({ name, tag }) => (`tag:${tag}` === target ? name : []))
      : [target];
  const grants = access.flatMap(({ role, to, on, below, writesNowhere, hasBackups }) => {
    const limit = below.length > 0 || writesNowhere ? `, below: [${below.toSorted().join(', ')}]` : '';
    const extras = limit + (hasBackups ? ', backups: true' : '');
    return to.flatMap((subject) =>
      on.flatMap(namesOf).map((name) => `{ role: ${role}, to: ${subject}, on: ${name}${extras} }`),
    );
  });
  return [...new Set(grants)].sort();
}
