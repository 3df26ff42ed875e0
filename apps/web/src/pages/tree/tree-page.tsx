import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { nodeQuery } from '../../shared/api/tree.ts';
import { useGuardTexts } from '../../shared/guard/en.ts';
import { useFaultText, useTranslate } from '../../shared/i18n/language.ts';
import { nameOf, parentOf, readable } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { lastTreePlace } from '../../shared/stores/last-tree-place.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import { useRightBlock } from '../../shared/stores/write-block.ts';
import { copyText } from '../../shared/ui/copy.ts';
import { lazyPart } from '../../shared/ui/lazy-part.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Part } from '../../shared/ui/part.tsx';
import type { PopupPlace } from '../../shared/ui/popup.tsx';
import { say, toast } from '../../shared/ui/toast.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import type { Pane } from '../../shared/url/tree-search.ts';
import { usePlace } from '../../shared/url/use-place.ts';
import { faultOf } from '../../shared/wire/fault.ts';
import { useNodeTexts } from './en.ts';
import type { CopyDialogProps } from './node/copy-dialog.tsx';
import { type NodeAct, RowActs } from './node/node-acts.tsx';
import { NodePane } from './node/node-pane.tsx';
import type { Template } from './node/template.ts';
import { useLiveNode } from './node/use-live-node.ts';
import type { TreeAct } from './tree-keys.ts';
import { TreePane } from './tree-pane.tsx';
import { rowId } from './tree-row.tsx';
import { TreeEvents } from './workbench/tree-events.tsx';
import { Workbench } from './workbench/workbench.tsx';

// Dialogs load on first use.
const CreateDialog = lazyPart(async () => (await import('./node/create-dialog.tsx')).CreateDialog);
const DeleteDialog = lazyPart(async () => (await import('./node/delete-dialog.tsx')).DeleteDialog);
const CopyDialog = lazyPart(async () => (await import('./node/copy-dialog.tsx')).CopyDialog);
const ExportDialog = lazyPart(async () => (await import('./transfer/export-dialog.tsx')).ExportDialog);
const ImportDialog = lazyPart(async () => (await import('./transfer/import-dialog.tsx')).ImportDialog);

const PastTreePage = lazyPart(async () => (await import('./past/past-tree-page.tsx')).PastTreePage);

const WRITING_KEYS: readonly TreeAct['act'][] = ['create', 'delete', 'rename'];

type Asked =
  | {
      readonly what: 'create';
      readonly parent: string;
      readonly name: string;
      readonly like?: Template | undefined;
    }
  | { readonly what: 'delete'; readonly node: NodeView }
  | ({ readonly what: Exclude<NodeAct, 'create' | 'delete'> } & Pick<CopyDialogProps, 'path' | 'foreign'>);

const NO_COPY = { copy: undefined, source: undefined, target: undefined };

/** Shows the znode tree and the data of the selected znode, either live or as they were at a past time. */
export function TreePage() {
  const past = usePastMoment();
  return past === null ? <LiveTreePage /> : <PastTreePage moment={past} />;
}

function LiveTreePage() {
  const t = useTranslate();
  const undo = useUndoKey();
  const tree = useTree();
  const { path, search, go } = usePlace();
  const { data: node } = useQuery(nodeQuery(path));
  useLiveNode(path);
  const block = useRightBlock('edit', path);
  const { copy = '', source, target = '' } = search;
  const [asked, setAsked] = useState<Asked | null>(
    source === undefined ? null : { what: 'copy', path: copy, foreign: { source, target } },
  );
  const ask = useAsk(setAsked);
  const [menu, setMenu] = useState<{ readonly path: string; readonly at: PopupPlace } | null>(null);
  const [finished, setFinished] = useState(0);
  // After a write, the keys continue at the row that it has selected.
  useEffect(() => {
    if (finished > 0) document.getElementById('tree')?.focus();
  }, [finished]);
  // Phones show one pane at a time. A link to a znode without children, or to the table of children, opens
  // the znode.
  const [linked] = useState(path);
  const isNodeLinked = path === linked && (node?.stat.numChildren === 0 || search.tab === 'children');
  const pane: Pane = search.pane ?? (isNodeLinked ? 'node' : 'tree');
  useEffect(() => {
    void tree.reveal(path);
  }, [tree, path]);
  const { tab, sort } = search;
  useEffect(() => lastTreePlace.set({ path: search.path, tab, sort }), [search.path, tab, sort]);
  usePageTitle(readable(nameOf(path)));
  const act = async (next: TreeAct): Promise<void> => {
    if (!sourceHas('writes') && WRITING_KEYS.includes(next.act)) return;
    if (block !== null && WRITING_KEYS.includes(next.act)) say(block);
    else if (next.act === 'edit') {
      await go({ tab: 'data', pane: 'node' }, true);
      document.getElementById('editor')?.focus();
    } else if (next.act === 'create' || next.act === 'delete' || next.act === 'rename')
      ask(next.act, next.path);
    else if (next.act === 'actions') {
      const at = next.at ?? document.getElementById(rowId(next.path))?.querySelector('[data-name]');
      setMenu({ path: next.path, at: at ?? document.activeElement ?? document.body });
      await go({ path: next.path }, true);
    } else if (next.act === 'undo' && sourceHas('writes')) undo();
    else if (next.act === 'copy') await copyText(next.path, t('path.copied'));
  };
  const close = (): void => {
    setAsked(null);
    if (source !== undefined) void go(NO_COPY, true);
  };
  const finish = (selected: string): void => {
    setAsked(null);
    setFinished(finished + 1);
    // Reveal the znode explicitly. Its path may have been selected already, in which case navigating to it changes
    // nothing.
    void tree.reveal(selected);
    void go(
      { path: selected, ...NO_COPY, ...(asked?.what === 'create' && { tab: undefined }) },
      source !== undefined,
    );
  };
  return (
    <>
      <Workbench
        pane={pane}
        tree={<TreePane onAct={(next) => void act(next)} />}
        node={
          <NodePane
            onCreate={(parent, name = '', like = undefined) =>
              setAsked({ what: 'create', parent, name, like })
            }
            onAct={ask}
          />
        }
        below={
          sourceHas('changes') ? <TreeEvents folder={node?.stat.numChildren ? path : parentOf(path)} /> : null
        }
      />
      {menu && <RowActs {...menu} onAct={ask} onClose={() => setMenu(null)} />}
      <Part fallback={null} takesKeys>
        {asked === null ? null : <Asking asked={asked} onClose={close} onDone={finish} />}
      </Part>
    </>
  );
}

/** Returns the function that opens the dialog of an action. A delete first needs the znode's version. */
function useAsk(setAsked: (asked: Asked) => void): (what: NodeAct, path: string) => void {
  const queries = useQueryClient();
  const faultText = useFaultText();
  return (what, path) => {
    if (what === 'create') setAsked({ what, parent: path, name: '' });
    else if (what !== 'delete') setAsked({ what, path });
    else
      queries.ensureQueryData(nodeQuery(path)).then(
        (node) => setAsked({ what, node }),
        (error: unknown) => say(`${faultOf(error).code}: ${faultText(faultOf(error)).meaning}`),
      );
  };
}

/** Returns a function that presses the Undo button of the current message. Tab would not reach that in time. */
function useUndoKey(): () => void {
  const nt = useNodeTexts();
  const label = useGuardTexts()('undo');
  return () => {
    const action = toast.get()?.action;
    if (action?.text === label) {
      toast.set(null);
      action.run();
    } else if (!action) say(nt('tree.noUndo'));
  };
}

interface AskingProps {
  readonly asked: Asked;
  readonly onClose: () => void;
  /** Receives the znode to select after the write. */
  readonly onDone: (path: string) => void;
}

/** Renders the dialog for the requested action on a znode. */
function Asking({ asked, onClose, onDone }: AskingProps) {
  const tree = useTree();
  // A watch does not report znodes that the dashboard may not read, so list the parent again.
  const show = (made: string): void => {
    if (tree.model.node(made) === undefined) void tree.reload(parentOf(made));
    void tree.reveal(made);
  };
  switch (asked.what) {
    case 'create':
      return (
        <CreateDialog
          parent={asked.parent}
          name={asked.name}
          like={asked.like}
          onClose={onClose}
          onMade={(made) => {
            show(made);
            onDone(made);
          }}
          onAdded={show}
        />
      );
    case 'delete':
      return (
        <DeleteDialog
          path={asked.node.path}
          onClose={onClose}
          onGone={() => onDone(parentOf(asked.node.path))}
        />
      );
    case 'export':
      return <ExportDialog path={asked.path} onClose={onClose} />;
    case 'import':
      return <ImportDialog path={asked.path} onDone={onDone} onClose={onClose} />;
    default:
      return (
        <CopyDialog way={asked.what} path={asked.path} foreign={asked.foreign} {...{ onClose, onDone }} />
      );
  }
}
