import { PROFILE_CONDITION_KEY } from '@vivarium/config';
import { badUpload } from '../../base/faults.ts';
import { effectiveSettings, type Setting } from './documents.ts';
import type { Findings } from './parsed-node.ts';
import { childPath, type Value } from './plain-tree.ts';

/** Returns the documents of a YAML file that apply, without the values that `effectiveSettings` leaves out. */
export function effectiveTrees(
  trees: readonly Value[],
  profile: string | undefined,
  into: Findings,
): Value[] {
  if (trees.length < 2) return [...trees];
  const documents = trees.map((tree) => leavesOf(tree, '', '/'));
  return effectiveSettings(documents, profile, into).flatMap((leaves, index) => {
    const tree = trees[index];
    if (leaves === null || tree === undefined) return [];
    return withOnly(tree, '/', new Set(leaves.map(({ path }) => path))) ?? [];
  });
}

function leavesOf(of: Value, key: string, path: string): Setting[] {
  // A condition such as `!live` without quotes is a YAML tag. It must not pass for an absent condition.
  if (of.kind === 'unreadable' && PROFILE_CONDITION_KEY.test(key))
    throw badUpload(of.code, { line: of.line });
  if (of.kind !== 'map') return [{ key, path, value: textOf(of), line: of.line }];
  return of.entries.flatMap((entry) =>
    leavesOf(entry.value, [key, entry.key].filter(Boolean).join('.'), childPath(path, entry.key)),
  );
}

function textOf(value: Value): string {
  if (value.kind === 'list') return value.items.map(textOf).join(',');
  return 'text' in value ? value.text : '';
}

/** Returns null if nothing is left of a value. */
function withOnly(value: Value, path: string, paths: ReadonlySet<string>): Value | null {
  if (value.kind !== 'map') return paths.has(path) ? value : null;
  const entries = value.entries.flatMap(({ key, value: child }) => {
    const rest = withOnly(child, childPath(path, key), paths);
    return rest === null ? [] : [{ key, value: rest }];
  });
  const isEmptied = entries.length === 0 && value.entries.length > 0 && !value.problems?.length;
  return isEmptied ? null : { ...value, entries };
}
