import { Link } from '@tanstack/react-router';
import { ChevronRight } from 'lucide-react';
import { memo } from 'react';
import { formatInteger } from '../../../shared/i18n/plural.ts';
import { shortPath } from '../../../shared/path.ts';
import { StatusIcon } from '../../../shared/ui/notes/status.tsx';
import { pageOf } from '../describe.ts';
import { useOverviewTexts } from '../en.ts';
import type { TreeProblem } from '../tree-problem.ts';
import { type Branch, canOpen } from './branches.ts';
import type { Card } from './cards.ts';
import css from './drawing.module.css';
import { CHARS_MAX } from './layout.ts';

const SHOWN = ['kind', 'label', 'count', 'isOpen', 'isEphemeral', 'rows'] as const;
export const looksAlike = (a: Branch, b: Branch): boolean =>
  a === b || SHOWN.every((field) => a[field] === b[field]);
export const isSameCard = (a: Card | undefined, b: Card | undefined): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/** Shows a branch's glyph and name, and the number of znodes that it hides. */
export const BranchLabel = memo(
  function BranchLabel({
    branch,
    level,
  }: {
    readonly branch: Branch;
    readonly level: TreeProblem['level'] | undefined;
  }) {
    const t = useOverviewTexts();
    const { kind, label, isOpen, isEphemeral } = branch;
    if (kind === 'more')
      return <span className={css.aside}>{t('others', { n: formatInteger(branch.count) })}</span>;
    if (kind === 'denied' || kind === 'failed') return <span className={css.aside}>{t(kind)}</span>;
    return (
      <>
        {level ? (
          <StatusIcon level={level} label={t('key.trouble')} />
        ) : (
          <i className={isEphemeral ? css.leaf : css.bud} />
        )}
        <span className="cut">{isOpen ? shortPath(label, CHARS_MAX) : label}</span>
        {kind === 'group' ? (
          <span className="label">×{formatInteger(branch.count)}</span>
        ) : (
          <Folded branch={branch} />
        )}
      </>
    );
  },
  (a, b) => a.level === b.level && looksAlike(a.branch, b.branch),
);

/** Shows the root of an application with its kind and its state, or its worst finding. */
export const CardLabel = memo(
  function CardLabel({ branch, card }: { readonly branch: Branch; readonly card: Card }) {
    const { kind, sentence, trouble } = card;
    const page = pageOf(card, trouble);
    const state = trouble?.text ?? sentence;
    return (
      <>
        <span className={css.title}>
          {trouble === null ? null : <StatusIcon level={trouble.level} />}
          <b className="cut">{branch.label}</b>
          <span className={`label cut ${css.kind}`} title={kind?.name}>
            {page === null || kind === null ? (
              kind?.name
            ) : (
              <Link {...page} tabIndex={-1} onClick={(event) => event.stopPropagation()}>
                {kind.name}
              </Link>
            )}
          </span>
          <Folded branch={branch} />
        </span>
        <span className={`label ${css.state}`} style={{ WebkitLineClamp: branch.rows - 1 }} title={state}>
          {state}
        </span>
      </>
    );
  },
  (a, b) => looksAlike(a.branch, b.branch) && isSameCard(a.card, b.card),
);

function Folded({ branch }: { readonly branch: Branch }) {
  if (branch.isOpen || !canOpen(branch)) return null;
  return (
    <span className={`label ${css.folded}`}>
      {formatInteger(branch.count)}
      <ChevronRight size={11} aria-hidden="true" />
    </span>
  );
}
