import type { NodeHistory, NodeView, RecipeView } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { refuse } from '../../base/faults.ts';
import type { MayHere, Principal } from '../../base/principal.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { recordReveal } from './record-reveal.ts';
import type { EnsembleRules } from './rules.ts';

export interface MaskDeps {
  readonly rules: () => EnsembleRules;
  readonly may: MayHere;
  readonly audit: AuditLog;
  readonly connection: string;
}

/**
 * Returns whether to mask the data of the znode at `path`. If the user asks to see masked data (`wantsToSee`), they
 * need the right `reveal`, and the request is recorded in the audit log.
 *
 * @throws NO_RIGHT, AUDIT_FAILED
 */
export async function isHidden(
  deps: MaskDeps,
  path: string,
  author: Author,
  wantsToSee: boolean,
): Promise<boolean> {
  if (!deps.rules().hides(path)) return false;
  if (!wantsToSee) return true;
  if (!deps.may(author, 'reveal')) throw refuse('NO_RIGHT', { about: 'reveal' });
  await recordReveal(deps, path, author);
  return false;
}

/**
 * Refuses to copy a subtree with masked values unless the user has the right `reveal`, because the copy might not be
 * masked.
 *
 * @throws NO_RIGHT
 */
export function permitCopy({ rules, may }: MaskDeps, path: string, principal: Principal): void {
  if (rules().hidesBelow(path) && !may(principal, 'reveal')) throw refuse('NO_RIGHT', { about: 'reveal' });
}

export function maskedNode(node: NodeView): NodeView {
  return { ...node, data: '', isMasked: true };
}

export function maskedHistory(history: NodeHistory): NodeHistory {
  const versions = history.versions.map((each) =>
    each.data === null ? each : { ...each, data: null, withheld: 'masked' as const },
  );
  return { ...history, versions };
}

/** Whether the view of a recipe (such as a lock or queue) may contain znode data that the rules mask. */
export function isMaskedRecipe({ hidesBelow }: EnsembleRules, { path }: RecipeView): boolean {
  return hidesBelow(path);
}

/** Returns a copy of a recipe's view (such as a lock or queue) with all znode data removed. */
export function maskedRecipe(recipe: RecipeView): RecipeView {
  return JSON.parse(JSON.stringify(recipe, (field, value) => (field === 'text' ? null : value)));
}

/** Masks the znode that a version-conflict response carries in `current`, if the rules hide its value. */
export function withoutMaskedNode(rules: EnsembleRules, payload: unknown): unknown {
  const { current } = payload as { readonly current?: NodeView };
  if (current === undefined || !rules.hides(current.path)) return payload;
  return { ...(payload as object), current: maskedNode(current) };
}
