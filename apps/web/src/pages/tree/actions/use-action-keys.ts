import { useTranslate } from '../../../shared/i18n/language.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { copyText } from '../../../shared/ui/output/copy.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useNodeTexts } from '../en.ts';
import { selectionStore } from '../selection/selected.ts';
import { EMPTY_SELECTION, isInCharge, scopeOfSelection, scopeOfZnode } from '../selection/selection.ts';
import type { KeyAction } from '../tree-keys.ts';
import { pendingAction } from './pending-action.ts';

/** Returns a function that copies paths, one on each line. */
export function useCopyPaths(): (paths: readonly string[]) => void {
  const t = useTranslate();
  const tNode = useNodeTexts();
  return (paths) =>
    void copyText(
      paths.join('\n'),
      paths.length === 1 ? t('path.copied') : tNode('more.pathsCopied', { n: paths.length }),
    );
}

/**
 * Returns the function that carries out the shortcut of an action: on the selection if that is in charge, or else on `path`.
 * @param where the znodes on which the person's right to write is checked
 */
export function useActionKeys(...where: readonly string[]): (action: KeyAction, path: string) => void {
  const t = useNodeTexts();
  const disabledReason = useRightDisabledReason('edit', ...where);
  const copyPaths = useCopyPaths();
  return (what, path) => {
    const selection = isInCharge(selectionStore.get(), path) ? selectionStore.get() : EMPTY_SELECTION;
    const paths = [...selection.checked.keys()];
    if (what === 'copy' && selection.all) return showToast(t('selection.inTable'));
    if (what === 'copy') return copyPaths(paths.length === 0 ? [path] : paths);
    if (!sourceHas('writes')) return;
    if (disabledReason !== null) showToast(disabledReason);
    else if (what === 'delete' && selection !== EMPTY_SELECTION)
      pendingAction.set({ what, scope: scopeOfSelection(selection) });
    else if (path !== '/' || what === 'create')
      pendingAction.set({ what, scope: scopeOfZnode(selectionStore.get(), path) });
  };
}
