import { Check, ChevronRight, Ellipsis, Folder, Lock, type LucideIcon, PencilLine, Star } from 'lucide-react';
import { createContext, type MouseEvent, memo, useContext } from 'react';
import { formatBytes, formatCount } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { ownerKind } from '../../shared/owner-kind.ts';
import { displayPath, isWithin, nameOf, parentOf } from '../../shared/path.ts';
import { useStore } from '../../shared/store.ts';
import { aclDrafts } from '../../shared/stores/acl-drafts.ts';
import { useIsBookmarked } from '../../shared/stores/bookmarks.ts';
import { useHasDraft } from '../../shared/stores/drafts.ts';
import type { NodeRow, NoteRow, Row } from '../../shared/stores/loaded-node.ts';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { SiblingName } from '../../shared/ui/text/sibling-name.tsx';
import { useNodeTexts } from './en.ts';
import { selectionStore } from './selection/selected.ts';
import { hasPath } from './selection/selection.ts';
import { isTickable } from './selection/use-tree-selection.ts';
import type { TreeAction } from './tree-keys.ts';
import css from './tree-pane.module.css';

/** Returns a unique element id for a path. */
export const rowId = (path: string): string => `node-${encodeURIComponent(path)}`;

/** The names of the rendered rows, by the path of their parent. */
export const RenderedNames = createContext<ReadonlyMap<string, readonly string[]>>(new Map());

export interface TreeRowProps {
  readonly row: Row;
  readonly isCursor: boolean;
  readonly onAction: (action: TreeAction) => void;
}

/** A row of the tree. Memoising it works because the tree model reuses the `row` object while the row is unchanged. */
export const TreeRow = memo(function TreeRow({ row, isCursor, onAction }: TreeRowProps) {
  if (row.kind !== 'node') return <Note row={row} onAction={onAction} />;
  return <Node row={row} isCursor={isCursor} onAction={onAction} />;
});

function Node({
  row,
  isCursor,
  onAction,
}: {
  row: NodeRow;
  isCursor: boolean;
  onAction: (action: TreeAction) => void;
}) {
  const t = useNodeTexts();
  const isParent = (row.stat?.numChildren ?? 0) > 0 || row.hit === null || !!row.hitsBelow;
  const isEphemeral = row.stat !== null && ownerKind(row.stat.ephemeralOwner) === 'session';
  const isChecked = useStore(selectionStore, (state) => hasPath(state, row.path));
  // Only its table knows which rows such a selection has.
  const hasNoBox = useStore(selectionStore, (state) => state.all !== undefined);
  const isPast = row.since !== undefined;
  const hasAclDraft = useStore(aclDrafts, (all) =>
    row.open ? all.has(row.path) : [...all.keys()].some((path) => isWithin(path, row.path)),
  );
  const hasDraft = (useHasDraft(row.path, !row.open) || hasAclDraft) && !isPast;
  const isBookmarked = useIsBookmarked(row.path);
  const openMenu = (event: MouseEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    onAction({ type: 'actions', path: row.path, at: { x: event.clientX, y: event.clientY } });
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles the keyboard.
    // biome-ignore lint/a11y/useFocusableInteractive: aria-activedescendant marks the cursor.
    <div
      id={rowId(row.path)}
      role="treeitem"
      aria-level={row.depth + 1}
      aria-setsize={row.setSize}
      aria-posinset={row.position || undefined}
      aria-selected={isCursor}
      aria-expanded={isParent || row.open ? row.open : undefined}
      className={css.row}
      data-mark={row.mark ?? undefined}
      data-since={row.since?.what}
      data-hit={row.hit === undefined ? undefined : row.hit !== null}
      data-path={row.path}
      style={{ '--depth': row.depth } as object}
      data-ticked={isChecked || undefined}
      onMouseDown={(event) => beginsPick(event) && onAction({ type: 'press', path: row.path })}
      onClick={({ ctrlKey, metaKey, shiftKey }) =>
        shiftKey || ctrlKey || metaKey
          ? onAction({ type: 'tick', by: shiftKey ? 'range' : 'ctrl', path: row.path })
          : onAction({ type: 'pick', path: row.path })
      }
      onContextMenu={isPast ? undefined : openMenu}
      onDoubleClick={() => onAction({ type: row.open ? 'close' : 'open', path: row.path })}
    >
      <span
        className={css.toggle}
        data-open={isParent ? row.open : undefined}
        aria-hidden="true"
        onClick={(event) => {
          if (!isParent) return;
          event.stopPropagation();
          onAction({ type: row.open ? 'close' : 'open', path: row.path });
        }}
      >
        {isParent ? <ChevronRight size={14} /> : null}
      </span>
      {isPast || hasNoBox || !isTickable(row) ? null : (
        <span
          className={css.box}
          aria-hidden="true"
          title={t('tree.tick')}
          data-box
          onDoubleClick={(event) => event.stopPropagation()}
          onClick={(event) => {
            event.stopPropagation();
            onAction({ type: 'tick', by: event.shiftKey ? 'range' : 'box', path: row.path });
          }}
        >
          <span>{isChecked ? <Check size={11} strokeWidth={3} /> : null}</span>
        </span>
      )}
      {row.since === undefined || row.since.what === 'same' ? (
        <Bud isEphemeral={isEphemeral} isParent={isParent} />
      ) : (
        <span className={`mono ${css.sign}`} aria-hidden="true">
          {SIGNS[row.since.what]}
        </span>
      )}
      <RowName row={row} />
      {isChecked ? <span className="unseen">{t('tree.ticked')}</span> : null}
      {isEphemeral ? <span className="unseen">{t('tree.ephemeral')}</span> : null}
      {hasDraft ? <Mark icon={PencilLine} text={t('tree.draft')} className={css.draft} /> : null}
      {isBookmarked ? <Mark icon={Star} text={t('tree.bookmarked')} /> : null}
      {isClosed(row) ? <Mark icon={Lock} text={t('tree.closed')} /> : null}
      <Count row={row} />
      {isPast ? null : (
        <span className={css.menu} aria-hidden="true" data-menu onClick={openMenu}>
          <Ellipsis size={16} />
        </span>
      )}
    </div>
  );
}

function beginsPick({ button, ctrlKey, metaKey, shiftKey, target }: MouseEvent): boolean {
  const isOnControl = (target as Element).closest('span[data-open], [data-box], [data-menu]') !== null;
  return button === 0 && !ctrlKey && !metaKey && !shiftKey && !isOnControl;
}

/** Stands in for the row of a folder that has been scrolled out above its children. */
export function StickyParent({
  path,
  depth,
  onAction,
}: Pick<NodeRow, 'path' | 'depth'> & Pick<TreeRowProps, 'onAction'>) {
  return (
    <div
      className={css.row}
      style={{ '--depth': depth } as object}
      aria-hidden="true"
      onMouseDown={(event) => beginsPick(event) && onAction({ type: 'press', path })}
      onClick={() => onAction({ type: 'pick', path })}
    >
      <span
        className={css.toggle}
        data-open
        aria-hidden="true"
        onClick={() => onAction({ type: 'close', path })}
      >
        <ChevronRight size={14} />
      </span>
      <Bud isEphemeral={false} isParent />
      <span className={`mono cut ${css.name}`}>{displayPath(nameOf(path))}</span>
    </div>
  );
}

/** A component of its own, so that scrolling renders only the names again. */
function RowName({ row: { path, name, hit } }: { readonly row: NodeRow }) {
  const siblings = useContext(RenderedNames).get(parentOf(path)) ?? [];
  return (
    // The empty title keeps the list's tooltip from covering the whole name.
    <span className={`mono ${css.name}`} title="" data-name>
      <SiblingName name={name} siblings={siblings} mark={hit ?? ''} />
    </span>
  );
}

function Mark({
  icon: Icon,
  text,
  className = '',
}: {
  icon: LucideIcon;
  text: string;
  className?: string | undefined;
}) {
  return (
    <span className={`${css.mark} ${className}`} title={text}>
      <Icon size={13} />
      <span className="unseen">{text}</span>
    </span>
  );
}

/** Number of children or of the results below the znode, or how a past znode differs. Its tooltip has the data's size. */
function Count({ row: { stat, hitsBelow, since } }: { readonly row: NodeRow }) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const title = stat ? formatBytes(stat.dataLength, t) : undefined;
  if (since !== undefined) {
    const { what, below } = since;
    const nested = below > 0 ? tNode('since.below', { n: formatCount(below) }) : '';
    return (
      <span className={`label ${css.since}`} title={title}>
        {what === 'same' ? nested : tNode(`since.${what}`)}
      </span>
    );
  }
  const n = hitsBelow ?? stat?.numChildren ?? 0;
  return (
    <span className={`mono ${css.count}`} title={title}>
      {n > 0 ? formatCount(n) : ''}
    </span>
  );
}

/** Symbols shown beside the label of each kind of difference. */
const SIGNS = { removed: '−', changed: '~', added: '+', same: '' } as const;

/** Returns whether the node appears among its parent's children but cannot itself be read. */
function isClosed({ stat, mark, loading, depth }: NodeRow): boolean {
  return stat === null && mark === null && !loading && depth > 0;
}

/** A folder for a znode with children, a leaf for an ephemeral one, and otherwise a dot. */
function Bud({ isEphemeral, isParent }: { isEphemeral: boolean; isParent: boolean }) {
  const t = useNodeTexts();
  if (isParent) return <Folder size={13} className={css.folder} aria-hidden />;
  return (
    <svg
      width="12"
      height="16"
      viewBox="0 0 12 16"
      aria-hidden="true"
      className={css.bud}
      data-leaf={isEphemeral}
    >
      {isEphemeral ? (
        <path d="M6 14C10.5 10.5 9.5 5 6 2 2.5 5 1.5 10.5 6 14Z" pointerEvents="all">
          <title>{t('tree.ephemeral')}</title>
        </path>
      ) : (
        <circle cx="6" cy="8" r="2" />
      )}
    </svg>
  );
}

const SKELETONS = [62, 41, 74, 53, 38, 66, 47, 58];

function Note({ row, onAction }: { row: NoteRow; onAction: (action: TreeAction) => void }) {
  const t = useNodeTexts();
  const style = { paddingLeft: 40 + (row.depth - 1) * 14 };
  if (row.kind === 'fault' && row.fault !== null) {
    return (
      <div role="presentation" className={css.fault} style={style}>
        <FaultNote fault={row.fault} />
      </div>
    );
  }
  if (row.kind === 'more') {
    return (
      <div role="presentation" className={css.row} style={style}>
        <button type="button" className={css.more} onClick={() => onAction({ type: 'more', path: row.path })}>
          {t('tree.more', { n: row.left })}
        </button>
      </div>
    );
  }
  const bars = SKELETONS.slice(0, Math.max(1, Math.min(SKELETONS.length, row.left || 3)));
  return (
    <div role="presentation" className={css.loading} style={style}>
      <span className="unseen">{t('tree.loading')}</span>
      {bars.map((width) => (
        <span key={width} className={css.skeleton} style={{ width: `${width}%` }} aria-hidden="true" />
      ))}
    </div>
  );
}
