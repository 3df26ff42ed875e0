import { useQuery } from '@tanstack/react-query';
import type { NodeView, PastChanges } from '@vivarium/contract';
import { Undo2 } from 'lucide-react';
import { pastChangesQuery, pastNodeQuery } from '../../../shared/api/past.ts';
import { ownerKind } from '../../../shared/owner-kind.ts';
import { escapeInvisible, nameOf, shortPath } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useWriteDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import css from '../selection/selection-bar.module.css';
import { useCurrentNode } from './current-state-section.tsx';
import { usePastTreeTexts } from './en.ts';

/** Longest name with which a button still fits a phone. */
const NAME_CHARS = 20;

/** The znode or subtree that the user chose to restore. */
export interface RestoreSelection {
  readonly path: string;
  /** Whether the znode's descendants are restored too. */
  readonly isWhole: boolean;
}

interface RestoreProps {
  readonly moment: PastMoment;
  readonly onRestore: (what: RestoreSelection) => void;
}

/** The bar below the znode, where the live tree has its Save button. Phones show it below the tree too. */
export function RestoreBar({ path, ...props }: RestoreProps & { readonly path: string }) {
  const { data: node } = useQuery(pastNodeQuery(props.moment.at, path));
  return node === undefined ? null : <RestoreActions node={node} {...props} />;
}

/** Buttons that restore a znode or its subtree. If the znode was deleted, the primary button restores the subtree. */
function RestoreActions({ node, moment, onRestore }: RestoreProps & { readonly node: NodeView }) {
  const t = usePastTreeTexts();
  const disabledReason = useWriteDisabledReason('edit', node.path);
  const current = useCurrentNode(node.path);
  const { path, stat } = node;
  const { data: changes, isError } = useQuery(pastChangesQuery(moment.at, null, path));
  if (!sourceHas('writes')) return null;
  if (ownerKind(stat.ephemeralOwner) === 'session')
    return <p className={`row ${css.bar}`}>{t('restore.ephemeral')}</p>;
  if ((changes === undefined && !isError) || current === undefined) return null;
  const isGone = current === 'gone';
  // Without a comparison, offer everything. The review then finds what differs.
  const isOwn = isGone || changes === undefined || isChanged(path, changes);
  const below =
    changes === undefined
      ? stat.numChildren
      : Math.max(0, changes.removed + changes.changed - (isOwn ? 1 : 0));
  const name = shortPath(escapeInvisible(nameOf(path)), NAME_CHARS);
  const whole =
    changes === undefined
      ? t('restore.subtree')
      : isGone
        ? t('restore.tree', { name, n: below })
        : t('restore.below', { n: below });
  const actions = [
    { isWhole: false, text: t(isGone && below > 0 ? 'restore.only' : 'restore.one'), isOffered: isOwn },
    { isWhole: true, text: whole, isOffered: below > 0 },
  ].filter(({ isOffered }) => isOffered);
  if (isGone) actions.reverse();
  if (actions.length === 0) return null;
  return (
    <div className={`row ${css.bar}`}>
      {actions.map(({ isWhole, text }, index) => (
        <Button
          key={text}
          variant={index === 0 ? 'primary' : 'plain'}
          disabledReason={disabledReason}
          onClick={() => onRestore({ path, isWhole })}
        >
          {index === 0 ? <Undo2 size={15} /> : null}
          {text}
        </Button>
      ))}
    </div>
  );
}

/** Whether the znode itself has changed, as opposed to only its descendants. */
function isChanged(path: string, { list }: PastChanges): boolean {
  return list.some((each) => each.path === path && each.what === 'changed');
}
