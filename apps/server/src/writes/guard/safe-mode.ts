import {
  type GuardView,
  type SafeMode as Mode,
  protectingPrefix,
  REASON_MIN,
  type WriteGuard,
} from '@vivarium/contract';
import type { EnsembleRules } from '../../auth/access/rules.ts';
import { seenFrom } from '../../base/chroot.ts';
import { apiError, FaultError, noRight } from '../../base/faults.ts';
import { memoizedLast } from '../../base/memoized.ts';
import type { EnsembleAuthorizer } from '../../base/principal.ts';
import { strictestMode } from '../../base/strictest-mode.ts';
import { NO_TWINS, type TwinGuards } from '../../base/team-settings.ts';
import { type GuardChoice, GuardFile } from '../../storage/state/guard-file.ts';
import type { TreeCheck } from '../../storage/state/tree-check.ts';
import { ALWAYS_PROTECTED, protectedPaths } from './always-protected.ts';
import { type ChangeFacts, requireConfirmed } from './confirmations.ts';
import { type DecidedMode, decideMode } from './decide-mode.ts';
import { type Requester, UnlockTracker } from './unlocks.ts';

/** Advice on LOCKED for somebody who may not unlock. Another person's unlock would not count for them. */
const WITHOUT_UNLOCK =
  'Ask an operator or admin to make the change. Editors can write once vivarium.yaml has "writes: { mode: review }" for this ensemble and safe mode is not set to Locked.';

export interface SafeModeOptions {
  /** File that stores the safe mode and the protected paths that users chose for this ensemble. */
  readonly file: string;
  /** Label of the connection. Users type it to unlock. */
  readonly connection: string;
  /** Chroot of the connection; `/` if there is no chroot. Paths stored in `file` include the chroot. */
  readonly root: string;
  /** These three are explained in `ModeSettings`. */
  readonly otherwise: Mode;
  readonly declared?: Mode | undefined;
  readonly flag?: Mode | undefined;
  /** Paths that are always protected, in addition to `/zookeeper`. See `protectedBelow`. */
  readonly prefixes: readonly string[];
  /**
   * Blocks writes if the servers hold a different znode tree than before, for example because another ensemble took
   * over their addresses. By default, this is not checked.
   */
  readonly check?: TreeCheck | null;
  /** Returns the current restrictions from a team's configuration file. Missing in single-user mode. */
  readonly rules?: () => EnsembleRules;
  /** Decides who may unlock. By default, everybody may. */
  readonly may?: EnsembleAuthorizer;
  /** Locks the other connections to the same ensemble. After false, it is repeated at the next start. */
  readonly shareLock?: (() => Promise<boolean>) | undefined;
  readonly wallMs: () => number;
  readonly onChange: (view: GuardView) => void;
}

/**
 * Safe mode of one ensemble connection: whether writes are allowed, and which paths need a confirmation. These settings
 * survive a restart, but a temporary unlock does not.
 */
export class SafeModeGuard {
  readonly check: TreeCheck | null;
  readonly #options: SafeModeOptions;
  readonly #file: GuardFile;
  readonly #unlocks: UnlockTracker;
  #choice: GuardChoice;
  /** The protected paths for a choice. A job asks for them with each znode. */
  readonly #protectedBy = memoizedLast((choice: GuardChoice, twins: TwinGuards): readonly string[] => {
    const { root, prefixes } = this.#options;
    const chosen = choice.prefixes.flatMap((prefix) => seenFrom(root, prefix));
    return [...new Set([ALWAYS_PROTECTED, ...chosen, ...protectedPaths(root, prefixes, twins.protect)])];
  });
  #isFileDamaged: boolean;

  private constructor(options: SafeModeOptions, file: GuardFile, choice: GuardChoice) {
    this.#options = options;
    this.#file = file;
    this.#choice = choice;
    this.#isFileDamaged = file.problem !== null;
    this.check = options.check ?? null;
    this.#unlocks = new UnlockTracker({
      isPersonal: () => options.rules?.().isPersonal === true,
      wallMs: options.wallMs,
      onChange: () => options.onChange(this.view),
    });
    if (this.check !== null) this.check.onChange = () => options.onChange(this.view);
  }

  /**
   * Loads the stored safe mode and protected paths. If the file's content is invalid, the mode is `locked`.
   * @throws StartError if the file exists but cannot be read
   */
  static async open(options: SafeModeOptions): Promise<SafeModeGuard> {
    const file = new GuardFile(options.file);
    return new SafeModeGuard(options, file, (await file.read()) ?? { mode: null, prefixes: [] });
  }

  get decided(): DecidedMode {
    const { otherwise, declared = null, flag = null, rules } = this.#options;
    const { tag = null, declaredMode } = rules?.() ?? {};
    return decideMode({
      tag,
      twinLock: this.#twins.lock,
      declared: declaredMode ?? declared,
      flag,
      chosen: this.#choice.mode,
      otherwise,
    });
  }

  get #mode(): Mode {
    return this.decided.mode;
  }

  get #twins(): TwinGuards {
    return this.#options.rules?.().twins ?? NO_TWINS;
  }

  get #prefixes(): readonly string[] {
    return this.#protectedBy(this.#choice, this.#twins);
  }

  /** The protected paths that were only set on the page. */
  get chosenPrefixes(): readonly string[] {
    const declared = protectedPaths(this.#options.root, this.#options.prefixes, this.#twins.protect);
    return this.#prefixes.filter((prefix) => !declared.includes(prefix));
  }

  get view(): GuardView {
    return this.viewFor(undefined);
  }

  /** Returns the state as `caller` sees it, because an unlock may apply to one person only. */
  viewFor(caller: Requester): GuardView {
    const doubt = this.check?.doubt ?? null;
    const unlock = this.#unlocks.of(caller);
    const rules = this.#options.rules?.();
    return {
      connection: this.#options.connection,
      mode: this.#mode,
      unlockedUntilMs: unlock?.untilMs ?? null,
      prefixes: [...this.#prefixes],
      ...(this.#isFileDamaged ? { isFileDamaged: true } : {}),
      ...(doubt === null ? {} : { doubt }),
      ...(rules === undefined || rules.tag === null ? {} : { tag: rules.tag }),
      ...(rules?.isPersonal === true
        ? { unlock: { reason: unlock?.reason ?? '', ticket: unlock?.ticket ?? '' } }
        : {}),
      ...(rules?.isReasonRequired === true ? { needsReason: true } : {}),
      ...(rules?.needsApproval === true ? { needsApproval: true } : {}),
    };
  }

  /** Checks whether `caller` may write at all, regardless of the path. @throws OTHER_TREE, LOCKED */
  accept(caller?: Requester): void {
    if ((this.check?.doubt ?? null) !== null) throw apiError('OTHER_TREE');
    if (this.#isLocked(caller)) throw this.#lockedFor(caller);
  }

  /**
   * Checks whether a write is allowed.
   *
   * @param path null for a change that is not about a path
   * @throws OTHER_TREE, LOCKED, REVIEW_NEEDED, REASON_NEEDED, PROTECTED
   */
  permit(path: string | null, guard: WriteGuard = {}, caller?: Requester): void {
    this.accept(caller);
    requireConfirmed(this.factsAt(path), guard);
  }

  /** Returns the demands of the safe mode and the protected paths on a write. */
  factsAt(path: string | null): ChangeFacts {
    return {
      needsReview: this.#mode !== 'open',
      needsReason: this.#options.rules?.().isReasonRequired === true,
      protectedPath: path === null ? null : this.protecting(path),
    };
  }

  /** Returns the protected prefix that contains the path; null if there is none. */
  protecting(path: string): string | null {
    return protectingPrefix(this.#prefixes, path);
  }

  /**
   * Sets the mode.
   *
   * @throws LOCKED if `mode` is not `locked` and the connection is currently locked for `caller`
   * @throws SET_AT_START if `mode` is looser than a flag, the configuration or the tag allows
   */
  async choose(mode: Mode, caller?: Requester): Promise<void> {
    if (mode !== 'locked' && this.#isLocked(caller)) throw this.#lockedFor(caller);
    const { least } = this.decided;
    if (least !== null && strictestMode([mode, least.mode]) !== mode)
      throw apiError('SET_AT_START', { about: least.setting });
    await this.#set({ prefixes: this.#choice.prefixes, mode });
    await this.shareLock();
  }

  /** Passes a chosen lock on to the other connections to the ensemble, unless that was done before. */
  async shareLock(): Promise<void> {
    const { shareLock } = this.#options;
    const choice = this.#choice;
    if (shareLock === undefined || choice.mode !== 'locked' || choice.isShared || this.#isFileDamaged) return;
    if (!(await shareLock()) || this.#choice !== choice) return;
    this.#choice = { ...choice, isShared: true };
    await this.#file.save(this.#choice);
  }

  /** Takes over the lock of another connection to the ensemble. */
  async followLock(): Promise<void> {
    if (this.#isFileDamaged) this.#unlocks.endAll();
    else await this.#set({ ...this.#choice, mode: 'locked', isShared: true });
  }

  #set(choice: GuardChoice): Promise<void> {
    this.#choice = choice;
    this.#isFileDamaged = false;
    this.#unlocks.endAll();
    return this.#changed();
  }

  /**
   * Unlocks the connection, by default for 15 minutes. With `id`, `lock` can end just this unlock.
   *
   * @throws WRONG_NAME if `name` is not the connection's label
   * @throws REASON_SHORT if a reason is required and `reason` is too short
   */
  async unlock(
    name: string,
    caller?: Requester,
    { reason = '', ticket = '', id }: WriteGuard & { readonly id?: string } = {},
    forMs?: number,
  ): Promise<void> {
    const { connection, rules } = this.#options;
    if (name !== connection) throw apiError('WRONG_NAME', { about: connection });
    if (rules?.().isPersonal === true && reason.trim().length < REASON_MIN) throw apiError('REASON_SHORT');
    this.#unlocks.begin(caller, reason.trim(), ticket.trim(), forMs, id);
    await this.#changed();
  }

  /** Ends the caller's unlocks with these IDs, or else all of them. */
  async lock(caller?: Requester, unlockIds?: readonly string[]): Promise<void> {
    this.#unlocks.end(caller, unlockIds);
    await this.#changed();
  }

  /** Replaces the protected paths. @throws LOCKED, and BAD_REQUEST for an invalid path */
  async protect(prefixes: readonly string[], caller?: Requester): Promise<void> {
    if (prefixes.some((prefix) => !/^\/(?:.*[^/])?$/s.test(prefix))) throw apiError('BAD_REQUEST');
    if (this.#isLocked(caller)) throw this.#lockedFor(caller);
    const { root } = this.#options;
    const elsewhere = this.#choice.prefixes.filter((prefix) => seenFrom(root, prefix).length === 0);
    const belowRoot = prefixes.map((prefix) =>
      root === '/' ? prefix : prefix === '/' ? root : root + prefix,
    );
    this.#choice = { ...this.#choice, prefixes: [...elsewhere, ...belowRoot] };
    await this.#changed();
  }

  async close(): Promise<void> {
    this.#unlocks.endAll();
    await this.#file.settled();
  }

  #isLocked(caller: Requester): boolean {
    return this.#mode === 'locked' && this.#unlocks.of(caller) === null;
  }

  #lockedFor(caller: Requester): FaultError {
    if (caller === undefined || this.#options.may?.(caller, 'unlock') !== false) return apiError('LOCKED');
    return new FaultError({ ...noRight('unlock', 'LOCKED').fault, next: WITHOUT_UNLOCK });
  }

  #changed(): Promise<void> {
    this.#options.onChange(this.view);
    return this.#file.write(this.#choice);
  }
}
