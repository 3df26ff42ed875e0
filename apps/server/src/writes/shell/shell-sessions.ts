import { randomBytes } from 'node:crypto';
import {
  SHELL_READ_MS,
  SHELL_WRITE_MS,
  type ShellBody,
  type ShellCompletions,
  type ShellLine,
  type ShellResult,
  storedAcl,
} from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { commonStart, type Plan, parseAcl } from '@vivarium/shell';
import { maySeeHashes } from '../../auth/access/acl-hashes.ts';
import { permitReveal } from '../../auth/access/masks.ts';
import type { EnsembleRules } from '../../auth/access/rules.ts';
import type { Author } from '../../base/author.ts';
import { refuse } from '../../base/faults.ts';
import { idOf, type MayHere } from '../../base/principal.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import { type AuditLog, sha256, UNKNOWN_COUNTER, type WriteEntry } from '../../storage/audit/audit-log.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { hideIdInLine } from '../../tree/hide-ids.ts';
import type { GuardedWrites, WriteRight } from '../guard/guarded-writes.ts';
import { checkKept } from '../guard/lock-out.ts';
import { checkCreate, checkSet } from '../znodes/write-limits.ts';
import { type Answer, type ShellLimits, ShellSession } from './shell-session.ts';
import { createdPath, failureOf } from './write-outcome.ts';

/** Maximum number of open shells; each has its own ZooKeeper client. */
const SESSIONS_MAX = 16;
const LIMITS: ShellLimits = { readMs: SHELL_READ_MS, writeMs: SHELL_WRITE_MS };
/** An unused session ends after this time, ms. */
const IDLE_MS = 15 * 60_000;

export interface ShellSessionsOptions {
  readonly clients: EnsembleClients;
  /** Checks and records every write of a shell. */
  readonly writes: GuardedWrites;
  readonly may: MayHere;
  /** Returns the restrictions that the configuration file currently puts on this ensemble, such as masked values. */
  readonly rules: () => EnsembleRules;
  readonly audit: AuditLog;
  readonly connection: string;
  readonly aliases: SessionAliases;
  readonly limits?: ShellLimits;
}

/** The shell sessions of all pages, each under an id that only its page knows. */
export class ShellSessions {
  readonly #options: ShellSessionsOptions;
  /** Shell sessions by id, ordered by last use. */
  readonly #sessions = new Map<string, ShellSession>();
  readonly #idle = new Map<string, NodeJS.Timeout>();
  /** The sender of each shell's latest request. Its owner may have signed in again since the shell was opened. */
  readonly #authors = new WeakMap<ShellSession, Author>();

  constructor(options: ShellSessionsOptions) {
    this.#options = options;
  }

  /**
   * Runs a shell command line. A write is checked by `GuardedWrites` and recorded in the audit log before it is sent.
   * @throws NO_RIGHT, LOCKED, REVIEW_NEEDED, PROTECTED, LOCKS_EVERYBODY, LOCKS_DASHBOARD, AUDIT_FAILED, TOO_MANY;
   * ZooKeeperError if there is no connection
   */
  async run({ session, line, timeZone }: ShellBody, author: Author): Promise<ShellResult> {
    const [id, shell] = this.#session(session, author, timeZone);
    const plan = shell.plan(line);
    if (plan?.command === 'get') await permitReveal(this.#options, plan.words[1] ?? '/', author);
    const { outcome: _outcome, ...answer } =
      plan === null || plan.right === 'view'
        ? await shell.run(line, plan)
        : await this.#write(shell, line, plan, author);
    const hidesHashes =
      plan?.command === 'getAcl' && !maySeeHashes(this.#options.may, author, plan.words[1] ?? '/');
    const lines = hidesHashes ? answer.lines.map(withoutHashes) : answer.lines;
    return { session: id, ...answer, lines: this.#shown(lines, author) };
  }

  async complete(session: string | null, text: string, author: Author): Promise<ShellCompletions> {
    const [id, shell] = this.#session(session, author, undefined);
    const { start, words, total } = await shell.complete(text);
    return { session: id, start, words: [...words], total, common: commonStart(words) };
  }

  /** Long-polls for a shell's watch events; returns an empty list on timeout. */
  async events(session: string, author: Author): Promise<ShellLine[]> {
    const shell = this.#sessions.get(session);
    if (shell === undefined || shell.owner !== idOf(author)) throw refuse('NOT_FOUND');
    return this.#shown(await shell.events(), author);
  }

  #shown(lines: readonly ShellLine[], author: Author): ShellLine[] {
    const { may, aliases } = this.#options;
    if (may(author, 'operate')) return [...lines];
    return lines.map(({ stream, parts }) => ({
      stream,
      parts: parts.map((part) => (typeof part === 'string' ? hideIdInLine(part, aliases) : part)),
    }));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#sessions.keys()].map((id) => this.#end(id)));
  }

  async #write(shell: ShellSession, line: string, plan: Plan, author: Author): Promise<Answer> {
    const { writes } = this.#options;
    const intent = intentOf(plan);
    const right = rightOf(plan);
    if (plan.command === 'create') checkCreate(intent.path, Buffer.byteLength(plan.words[2] ?? ''));
    if (plan.command === 'set') checkSet(intent.path, plan.data?.length ?? 0);
    // A recursive command also changes protected paths inside its subtree, so check those too.
    const below = reachesBelow(plan)
      ? writes.safeMode.view.prefixes.find((prefix) => isWithin(prefix, intent.path))
      : undefined;
    if (below !== undefined) writes.permit(below, author, right);
    if (reachesBelow(plan) && this.#options.rules().needsApproval) throw refuse('SUBTREE_BY_JOB');
    const aclText =
      plan.command === 'setAcl' ? plan.words[2] : plan.command === 'create' ? plan.words[3] : undefined;
    if (aclText !== undefined && author.guard?.lockOut !== true) {
      writes.permit(intent.path, author, right);
      const acl = parseAcl(aclText, () => undefined);
      const stored = storedAcl(acl, writes.keeperRelease).acl;
      const lockOut = plan.command === 'create' || acl.length === 0 ? null : await shell.lockOutOf(stored);
      if (lockOut !== null) throw refuse(lockOut);
      checkKept(acl, writes.keeperRelease);
    }
    let answer: Answer | null = null;
    const write = async (): Promise<Answer> => {
      answer = await shell.run(line, plan);
      // Throw if the command failed, so that the audit log records the failure as the outcome.
      const failure = failureOf(answer);
      if (failure !== null) throw failure;
      return answer;
    };
    const naming = isSequential(plan) ? { madePath: createdPath } : {};
    try {
      return (await writes.run({ intent, right, write, ...naming }, author)).value;
    } catch (error) {
      if (answer !== null) return answer;
      throw error;
    }
  }

  /**
   * Returns the user's shell session with this id, or a new session if that one has ended. Earlier output is not lost,
   * because the page stores it.
   */
  #session(id: string | null, author: Author, timeZone: string | undefined): readonly [string, ShellSession] {
    const owner = idOf(author);
    const known = id === null ? undefined : this.#sessions.get(id);
    if (id !== null && known !== undefined && known.owner === owner) {
      this.#idle.get(id)?.refresh();
      this.#sessions.delete(id);
      this.#sessions.set(id, known);
      this.#authors.set(known, author);
      return [id, known];
    }
    if (this.#sessions.size >= SESSIONS_MAX) this.#makeRoom();
    const fresh = randomBytes(16).toString('hex');
    const { clients, writes, may, limits = LIMITS } = this.#options;
    // The shell calls this before each write, because a command can run for two minutes and the user's right to edit
    // may be revoked meanwhile.
    const permit = (): void => {
      const latest = this.#authors.get(shell) ?? author;
      if (!may(latest, 'edit')) throw refuse('NO_RIGHT', { about: 'edit' });
      writes.safeMode.accept(latest);
    };
    const hides = (path: string): boolean => this.#options.rules().hides(path);
    const shell = new ShellSession(owner, clients, knownZone(timeZone), limits, { permit, hides });
    this.#sessions.set(fresh, shell);
    const timer = setTimeout(() => void this.#end(fresh), IDLE_MS);
    timer.unref();
    this.#idle.set(fresh, timer);
    return [fresh, shell];
  }

  /** Closes the least recently used shell that is idle. @throws TOO_MANY if all shells are busy */
  #makeRoom(): void {
    const [oldest] = [...this.#sessions].filter(([, shell]) => !shell.isBusy);
    if (oldest === undefined) throw refuse('TOO_MANY');
    void this.#end(oldest[0]);
  }

  async #end(id: string): Promise<void> {
    const shell = this.#sessions.get(id);
    this.#sessions.delete(id);
    clearTimeout(this.#idle.get(id));
    this.#idle.delete(id);
    await shell?.close();
  }
}

const OPS: Readonly<Record<string, WriteEntry['op']>> = {
  create: 'create',
  set: 'setData',
  delete: 'delete',
  deleteall: 'delete',
  setAcl: 'setACL',
  setquota: 'setQuota',
  delquota: 'setQuota',
  reconfig: 'setData',
  handover: 'setData',
};

/** Describes a shell command for the audit log: ZooKeeper operation, path, and a hash of the written data. */
function intentOf(plan: Plan) {
  const { command, words, options } = plan;
  const isOfEnsemble = command === 'reconfig' || command === 'handover';
  const path = isOfEnsemble ? '/zookeeper/config' : (words[1] ?? '/');
  const version = options.get('v');
  const written = command === 'reconfig' ? [...options.values()].join(' ') : (plan.data ?? words[2]);
  return {
    op: OPS[command] ?? 'multi',
    path: isSequential(plan) ? path + UNKNOWN_COUNTER : path,
    expectsVersion: version === undefined || !/^-?\d{1,10}$/.test(version) ? null : Number(version),
    oldSha256: null,
    newSha256: written === undefined ? null : sha256(written),
  };
}

const isSequential = ({ command, options }: Plan): boolean => command === 'create' && options.has('s');

const reachesBelow = ({ command, options }: Plan): boolean =>
  command === 'deleteall' || (command === 'setAcl' && options.has('R'));

/** Returns the time zone if this machine knows it, else UTC. */
function knownZone(timeZone: string | undefined): string {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: timeZone ?? 'UTC' }).resolvedOptions().timeZone;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return 'UTC';
  }
}

/** Returns the right that a user needs to run this write command. */
function rightOf({ command, right }: Plan): WriteRight {
  if (command === 'setquota' || command === 'delquota') return 'maintain';
  return right === 'operate' ? 'operate' : 'edit';
}

/** Masks a line of `getAcl` as ZooKeeper does for a client without the admin permission. */
function withoutHashes({ stream, parts }: ShellLine): ShellLine {
  const masked = (text: string): string => text.replace(/^('digest,'[^:]*):.*/s, '$1:x');
  return { stream, parts: parts.map((part) => (typeof part === 'string' ? masked(part) : part)) };
}
