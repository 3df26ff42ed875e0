import { UNDO_OFFER_MS } from '@vivarium/contract';
import { displayPath, nameOf } from '../../../shared/path.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useNodeTexts } from '../en.ts';
import { savingDrafts } from './save-state.ts';

/** Returns a function that discards drafts, and offers to restore them. It skips those that are being saved. */
export function useDiscardDrafts(): (...paths: readonly string[]) => void {
  const t = useNodeTexts();
  const discard = (...requested: readonly string[]): void => {
    const paths = requested.filter((path) => !savingDrafts.get().has(path));
    if (paths.length === 0) return;
    const discarded = drafts.pick(paths);
    for (const path of paths) drafts.delete(path);
    const restore = (): void => {
      // Newer edits of the same znodes make way, and can be restored in turn.
      discard(...paths.filter((path) => drafts.get(path) !== undefined));
      for (const [path, draft] of discarded) drafts.set(path, draft);
    };
    showToast(
      t('editor.discarded', { n: paths.length, name: displayPath(nameOf(paths[0] ?? '/')) || '/' }),
      { text: t('editor.restore'), run: restore, isPinned: true },
      UNDO_OFFER_MS,
    );
  };
  return discard;
}
