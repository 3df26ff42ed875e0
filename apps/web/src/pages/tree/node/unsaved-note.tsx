import { fetchNode } from '../../../shared/api/tree.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import type { Scope } from '../../../shared/jobs/scope.ts';
import { displayPath, isWithin, joinPath, pathsFromRoot } from '../../../shared/path.ts';
import { drafts, useDrafts } from '../../../shared/stores/drafts.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import { saveRequest } from '../save/save-state.ts';

/** Returns the paths with unsaved changes that an action on `scope` may affect. */
export function useUnsavedWithin(scope: Scope | null): readonly string[] {
  const all = useDrafts();
  return scope === null ? [] : [...all.keys()].filter((path) => mayInclude(scope, path));
}

function mayInclude({ path: top, paths = [top], selection, marks = [] }: Scope, path: string): boolean {
  if (selection && (path === top || selection.except?.some((name) => isWithin(path, joinPath(top, name)))))
    return false;
  const nearest = pathsFromRoot(path)
    .flatMap((each) => marks.filter((mark) => mark.path === each))
    .at(-1);
  return nearest?.isTicked !== false && paths.some((each) => isWithin(path, each));
}

interface UnsavedNoteProps {
  readonly paths: readonly string[];
  readonly onClose: () => void;
}

/** Explains that a move would leave unsaved changes behind, and leads to their review. */
export function UnsavedNote({ paths, onClose }: UnsavedNoteProps) {
  const t = useNodeTexts();
  const { go } = useTreeParams();
  if (paths[0] === undefined) return null;
  const review = async (): Promise<void> => {
    onClose();
    // A phone hides the pane of the review while it shows the tree.
    if (document.getElementById('save-all')?.offsetParent === null) await go({ pane: 'node' });
    saveRequest.set('review');
  };
  return (
    <>
      <p role="alert" className="caution">
        {t('move.unsaved', { path: displayPath(paths[0]), n: paths.length - 1 })}
      </p>
      <div>
        <Button onClick={() => void review()}>{t('move.review')}</Button>
      </div>
    </>
  );
}

/** Says that a delete will also discard unsaved changes. */
export function DiscardNote({ paths }: Pick<UnsavedNoteProps, 'paths'>) {
  const t = useNodeTexts();
  if (paths[0] === undefined) return null;
  return (
    <p className="caution">{t('delete.unsaved', { path: displayPath(paths[0]), n: paths.length - 1 })}</p>
  );
}

/** Discards the drafts of those znodes that a delete has removed. A plan may have left some of them. */
export function discardDeleted(paths: readonly string[]): void {
  for (const path of paths)
    fetchNode(path, null).catch((error: unknown) => faultOf(error).code === 'NONODE' && drafts.delete(path));
}
