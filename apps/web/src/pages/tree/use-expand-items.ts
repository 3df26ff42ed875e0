import { statOf } from '../../shared/stores/loaded-node.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import type { MenuItem } from '../../shared/ui/overlays/menu.tsx';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import { NO_SEARCH } from '../../shared/url/tree-search.ts';
import { useTreeParams } from '../../shared/url/use-tree-params.ts';
import { useNodeTexts } from './en.ts';

/** Returns the menu item that expands everything below a znode; none for a znode without children. */
export function useExpandItems(path: string): MenuItem[] {
  const t = useNodeTexts();
  const tree = useTree();
  const { go } = useTreeParams();
  if (statOf(tree.model.node(path))?.numChildren === 0) return [];
  const run = async (): Promise<void> => {
    // A search hides the branches, and a row of the table may have none yet.
    await go({ ...NO_SEARCH, path }, true);
    await tree.reveal(path);
    if (!(await tree.openAll(path))) showToast(t('tree.expandedPartly'));
  };
  return [{ id: 'expand', text: t('tree.expandAll'), run: () => void run() }];
}
