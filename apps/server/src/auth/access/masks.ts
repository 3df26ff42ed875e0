import type { DeclaredEnsemble } from '@vivarium/config';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { wasMasked } from './past-rules.ts';
import type { EnsembleRules } from './rules.ts';
import type { VisibilityDeps } from './visibility.ts';

export interface MaskDeps extends VisibilityDeps {
  readonly audit: AuditLog;
  readonly connection: () => string;
}

export interface HistoryMaskRules extends Pick<Masks, 'hadMask' | 'masksBelow'> {
  onChange(listener: () => void): void;
}

type DeclaredMasks = Pick<DeclaredEnsemble, 'mask' | 'maskSecrets'>;

interface MaskState {
  readonly paths: string;
  readonly masksSecrets: boolean;
  readonly rules: EnsembleRules;
}

function stateOf(declared: DeclaredMasks | undefined, rules: EnsembleRules): MaskState {
  return {
    paths: JSON.stringify([declared?.mask ?? [], rules.twins.mask]),
    masksSecrets: declared?.maskSecrets !== false,
    rules,
  };
}

/**
 * The masks of one ensemble, as the configuration file sets them at each moment.
 *
 * A masked value must not be guessable either. Without `reveal`, show neither its hash nor whether it equals another
 * value: imports and restores do not compare it, and a comparison with the past counts any write as a change.
 */
export class Masks {
  readonly #rules: () => EnsembleRules;
  readonly #declared: () => DeclaredMasks | undefined;
  readonly #listeners: ((isAffected: MaskPredicate) => void)[] = [];
  readonly #pastListeners: (() => void)[] = [];
  #cached: MaskState;

  /** @param declared returns the ensemble's masks in the current file; undefined if the ensemble is not in it */
  constructor(rules: () => EnsembleRules, declared: () => DeclaredMasks | undefined) {
    this.#rules = rules;
    this.#declared = declared;
    this.#cached = stateOf(declared(), rules());
  }

  /** The masked paths as they are declared. */
  get paths(): readonly string[] {
    return this.#declared()?.mask ?? [];
  }

  readonly hasMask: MaskPredicate = (path) => this.#cached.rules.hasMask(path) || this.#rules().hasMask(path);

  /** Like `hasMask`, for an earlier value, which may have been moved below a mask after `sinceMs`. */
  readonly hadMask = (path: string, sinceMs?: number): boolean =>
    [this.#cached.rules, this.#rules()].some((each) => wasMasked(each, 'hasMask', path, { sinceMs }));

  /** Whether a name that was read from a value in the subtree at `path` must be hidden. */
  readonly masksBelow: MaskPredicate = (path) =>
    this.#cached.rules.masksNamesBelow(path) || this.#rules().masksNamesBelow(path);

  /** The masks for earlier values, which follow moves. They also change with each move. */
  readonly past: HistoryMaskRules = {
    hadMask: (path) => this.hadMask(path),
    masksBelow: (path) =>
      [this.#cached.rules, this.#rules()].some((each) => wasMasked(each, 'masksNamesBelow', path)),
    onChange: (listener) => {
      this.#listeners.push(listener);
      this.#pastListeners.push(listener);
    },
  };

  /** Call it after a move has begun or was undone. */
  moved(): void {
    const { masksBelow, twins } = this.#rules();
    if (this.#cached.rules.masksBelow('/') || masksBelow('/') || twins.names.length > 0)
      for (const listener of this.#pastListeners) listener();
  }

  /**
   * Calls `listener` after the masks have changed. Everything that keeps values that it has read must drop them then.
   * `isAffected` is true for a subtree that can contain a value whose mask has changed.
   */
  onChange(listener: (isAffected: MaskPredicate) => void): void {
    this.#listeners.push(listener);
  }

  /** Notifies the listeners if the masks have changed. Call it after each reload of the file. */
  update(): void {
    const declared = this.#declared();
    // An ensemble that was removed from the file keeps its masks until it has stopped.
    if (declared === undefined) return;
    const before = this.#cached;
    this.#cached = stateOf(declared, this.#rules());
    const keepsSecrets = this.#cached.masksSecrets === before.masksSecrets;
    if (keepsSecrets && this.#cached.paths === before.paths) return;
    const test = keepsSecrets ? 'masksNamesBelow' : 'masksBelow';
    const isAffected: MaskPredicate = (path) => before.rules[test](path) || this.#rules()[test](path);
    for (const listener of this.#listeners) listener(isAffected);
  }
}
