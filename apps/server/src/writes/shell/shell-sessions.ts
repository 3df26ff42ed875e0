import { randomBytes } from 'node:crypto';
import type { ShellBody, ShellCompletions, ShellLine, ShellResult } from '@vivarium/contract';
import { commonStart } from '@vivarium/shell';
import { recordReveal } from '../../auth/access/record-reveal.ts';
import { visibilityOf } from '../../auth/access/visibility.ts';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import { idOf } from '../../base/principal.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { hideIdInLine } from '../../tree/hide-ids.ts';
import type { SessionOpener, ShellWriters } from './session-opener.ts';
import { ShellSession } from './shell-session.ts';
import { runWriting, type WritingDeps } from './writing-line.ts';

/** Maximum number of open shells; each has its own ZooKeeper client. */
const SESSIONS_MAX = 16;
/** An unused session ends after this time, ms. */
const IDLE_MS = 15 * 60_000;

export interface ShellSessionsOptions extends WritingDeps {
  readonly clients: EnsembleClients;
  readonly sessionOn: SessionOpener;
  readonly audit: AuditLog;
  readonly connection: () => string;
  readonly aliases: SessionAliases;
}

/** The shell sessions of all pages, each under an id that only its page knows. */
export class ShellSessions {
  readonly #options: ShellSessionsOptions;
  /** Shell sessions by id, ordered by last use. */
  readonly #sessions = new Map<string, ShellSession>();
  readonly #idle = new Map<string, NodeJS.Timeout>();

  constructor(options: ShellSessionsOptions) {
    this.#options = options;
  }

  /**
   * Runs a shell command line. Its writes have the same checks, plans and undo records as those of Tree.
   * @throws NO_RIGHT, LOCKED, REVIEW_NEEDED, PROTECTED, LOCKS_EVERYBODY, LOCKS_DASHBOARD, AUDIT_FAILED, TOO_MANY;
   * ZooKeeperError if there is no connection
   */
  async run(
    { session, line, timeZone, consent, typedName }: ShellBody,
    author: Author,
  ): Promise<ShellResult> {
    const [id, shell] = this.#session(session, author, timeZone);
    const plan = shell.plan(line);
    const path = plan?.words[1] ?? '/';
    const { permitReveal, shownAcl } = visibilityOf(this.#options, author);
    const isRevealed = plan?.command === 'get' && permitReveal(path);
    const { outcome: _outcome, ...answer } =
      plan === null || plan.right === 'view'
        ? await shell.run(line, plan)
        : await runWriting(this.#options, shell, { line, plan, author, consent, typedName });
    if (isRevealed && answer.lines.length > 0 && answer.code === null)
      await recordReveal(this.#options, [path], author);
    const shownId = (id: string): string => shownAcl(path, [{ scheme: 'digest', id, perms: 0 }])[0]?.id ?? '';
    const lines =
      plan?.command === 'getAcl' ? answer.lines.map((each) => withShownIds(each, shownId)) : answer.lines;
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
    if (shell === undefined || shell.owner !== idOf(author)) throw apiError('NOT_FOUND');
    return this.#shown(await shell.events(), author);
  }

  /** Ends a shell of this author. */
  async leave(session: string, author: Author): Promise<void> {
    if (this.#sessions.get(session)?.owner === idOf(author)) await this.#end(session);
  }

  /** Returns the session with which the author's shell wrote the record `id`, if its undo may need that session's logins. */
  loginsFor(id: string, author: Author): ShellWriters | undefined {
    return this.#makerOf(id, author)?.logins;
  }

  /** Notes that undoing the record `id` has made the record `next`, whose undo needs the same logins. */
  noteUndo(id: string, next: string, author: Author): void {
    this.#makerOf(id, author)?.made.add(next);
  }

  #makerOf(id: string, author: Author): ShellSession | undefined {
    return this.#sessions.values().find(({ owner, made }) => made.has(id) && owner === idOf(author));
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

  /**
   * Returns the user's shell session with this id, or a new session if that one has ended. Earlier output is not lost,
   * because the page stores it.
   */
  #session(id: string | null, author: Author, timeZone: string | undefined): readonly [string, ShellSession] {
    const owner = idOf(author);
    const existing = id === null ? undefined : this.#sessions.get(id);
    if (id !== null && existing !== undefined && existing.owner === owner) {
      this.#idle.get(id)?.refresh();
      this.#sessions.delete(id);
      this.#sessions.set(id, existing);
      return [id, existing];
    }
    if (this.#sessions.size >= SESSIONS_MAX) this.#makeRoom();
    const fresh = randomBytes(16).toString('hex');
    const { clients, sessionOn } = this.#options;
    const isMasked = (path: string): boolean => this.#options.rules().hasMask(path);
    const shell = new ShellSession(owner, knownZone(timeZone), { clients, sessionOn, isMasked });
    this.#sessions.set(fresh, shell);
    const timer = setTimeout(() => void this.#end(fresh), IDLE_MS);
    timer.unref();
    this.#idle.set(fresh, timer);
    return [fresh, shell];
  }

  /** Closes the least recently used shell that is idle. @throws TOO_MANY if all shells are busy */
  #makeRoom(): void {
    const [oldest] = [...this.#sessions].filter(([, shell]) => !shell.isBusy);
    if (oldest === undefined) throw apiError('TOO_MANY');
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

/** Returns the time zone if this machine knows it, else UTC. */
function knownZone(timeZone: string | undefined): string {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: timeZone ?? 'UTC' }).resolvedOptions().timeZone;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return 'UTC';
  }
}

/** Replaces the digest id in a line of `getAcl`. */
function withShownIds({ stream, parts }: ShellLine, shownId: (id: string) => string): ShellLine {
  const masked = (text: string): string => text.replace(/(?<=^'digest,').*/s, shownId);
  return { stream, parts: parts.map((part) => (typeof part === 'string' ? masked(part) : part)) };
}
