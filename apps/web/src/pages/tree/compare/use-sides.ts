import { useQuery } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { movedPath } from '@vivarium/jute';
import { editableText, openValue } from '@vivarium/values';
import { comparedNodeQuery } from '../../../shared/api/tree.ts';
import { useEnsembles } from '../../../shared/ensembles/use-ensembles.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import type { ComparisonSides } from './compare-form.tsx';
import { useCompareTexts } from './en.ts';

/** Returns the titles of the two ensembles; null if both sides are in the same one. */
export function useEnsembleNames({ ensemble }: ComparisonSides): { here: string; there: string } | null {
  const ensembles = useEnsembles().data?.ensembles;
  if (ensemble === undefined) return null;
  const titleOf = (name: string): string => ensembles?.find((each) => each.name === name)?.title ?? name;
  const [here, there] = [titleOf(currentEnsemble), titleOf(ensemble)];
  return here === there ? { here: currentEnsemble, there: ensemble } : { here, there };
}

export function useSideNames(compared: ComparisonSides): { here: string; there: string } {
  const t = useCompareTexts();
  return useEnsembleNames(compared) ?? { here: t('here'), there: t('there') };
}

/** Reads a znode on both sides. A side is null if it lacks the znode, and undefined while it is loading. */
export function useBothNodes(job: string, compared: ComparisonSides, path: string) {
  const otherPath = movedPath(path, compared.path, compared.other);
  const ours = useQuery(comparedNodeQuery(job, currentEnsemble, path));
  const theirs = useQuery(comparedNodeQuery(job, compared.ensemble ?? currentEnsemble, otherPath));
  return { ours: ours.data, theirs: theirs.data, otherPath, error: ours.error ?? theirs.error };
}

/** Returns a value as the editor opens it; null if it is masked or is not text. */
export function textOf(node: NodeView | null | undefined): { text: string; view: string } | null {
  if (!node || node.isMasked) return null;
  const opened = openValue(bytesOfBase64(node.data));
  const text = opened.format === 'hex' ? null : editableText(opened);
  return text === null ? null : { text, view: opened.view };
}
