import type { ProposedChange } from '@vivarium/contract';
import { splitWords } from '@vivarium/jute';
import { fetchMeaning } from '../../shared/api/application-page.ts';
import { faultOf } from '../../shared/http/fault.ts';
import { checkOf, type ImpactCheck } from '../../shared/impact/use-impact.ts';

const CHANGES: ReadonlyMap<string, ProposedChange> = new Map([
  ['delete', 'delete'],
  ['deleteall', 'delete'],
  ['set', 'save'],
  ['setAcl', 'acl'],
]);

/** Returns the znode that a command changes or deletes; null for other commands. */
export function changeOf(line: string): { readonly path: string; readonly change: ProposedChange } | null {
  const [command = '', ...words] = splitWords(line);
  const change = CHANGES.get(command);
  // The values of these commands' options are numbers, so the first absolute path is the znode.
  const path = words.find((word) => word.startsWith('/'));
  if (change === undefined || path === undefined) return null;
  return {
    path,
    change: change === 'acl' && words.some((word) => /^-s?Rs?$/.test(word)) ? 'aclBelow' : change,
  };
}

/** Asks what the applications would do after a command. Returns null if it changes no existing znode. */
export async function impactOfCommand(line: string): Promise<ImpactCheck | null> {
  const target = changeOf(line);
  if (target === null) return null;
  try {
    return checkOf([await fetchMeaning(target.path, null)], target.change);
  } catch (error) {
    // Leave an invalid path to the shell, which says what is wrong with it.
    return faultOf(error).code === 'BAD_REQUEST' ? null : checkOf([], target.change, { hasFailed: true });
  }
}
