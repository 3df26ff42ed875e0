// biome-ignore-all lint/a11y/useSemanticElements: a table element cannot position only the visible rows.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid holds the focus, and names its active row.
// biome-ignore-all lint/a11y/useKeyWithClickEvents: the grid handles the keys.
import type { ListingRow } from '@vivarium/contract';
import type { MouseEvent } from 'react';
import { formatBytes, formatCount, formatStamp } from '../../../shared/i18n/format.ts';
import { useLanguage, useTranslate } from '../../../shared/i18n/language.ts';
import { visible, visibleName } from '../../../shared/path.ts';
import { SessionName } from '../../../shared/ui/links.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

export interface ChildRowProps {
  readonly at: number;
  /** Undefined while it is loading. */
  readonly row: ListingRow | undefined;
  readonly heightPx: number;
  readonly isCursor: boolean;
  readonly isSelected: boolean;
  readonly onPick: (isRange: boolean) => void;
  readonly onOpen: (row: ListingRow) => void;
}

export function ChildRow({ at, row, heightPx, isCursor, isSelected, onPick, onOpen }: ChildRowProps) {
  const t = useChildrenTexts();
  const name = visibleName(row?.name ?? '');
  const onClick = ({ target, shiftKey }: MouseEvent): void => {
    if (target instanceof Element && target.closest('a, button') === null) onPick(shiftKey);
  };
  return (
    <div
      role="row"
      id={`child-${at}`}
      className={css.row}
      style={{ height: heightPx }}
      aria-rowindex={at + 2}
      aria-selected={isSelected}
      data-cursor={isCursor}
      data-child={row?.name}
      onClick={onClick}
    >
      {row === undefined ? (
        <div role="gridcell">…</div>
      ) : (
        <>
          <div role="gridcell" className={css.check}>
            <input
              type="checkbox"
              tabIndex={-1}
              aria-label={t('select', { name })}
              checked={isSelected}
              disabled={row.facts === null}
              readOnly
            />
          </div>
          <div role="gridcell">
            <button type="button" tabIndex={-1} className="mono" title={name} onClick={() => onOpen(row)}>
              {name}
            </button>
          </div>
          <Value row={row} />
          {row.facts === null ? null : <Facts facts={row.facts} />}
        </>
      )}
    </div>
  );
}

function Value({ row: { text, facts, isMasked } }: { readonly row: ListingRow }) {
  const t = useChildrenTexts();
  if (text) {
    const line = visible(text.replace(/\s+/g, ' '));
    return (
      <div role="gridcell" className={`mono ${css.soft}`} title={line}>
        {line}
      </div>
    );
  }
  const why = facts === null ? 'denied' : isMasked ? 'masked' : facts.bytes === 0 ? 'empty' : 'binary';
  return (
    <div role="gridcell" className={css.soft}>
      <em>{t(`value.${why}`)}</em>
    </div>
  );
}

function Facts({ facts }: { readonly facts: NonNullable<ListingRow['facts']> }) {
  const t = useChildrenTexts();
  const tt = useTranslate();
  const language = useLanguage();
  const from = formatStamp(facts.changedFromMs);
  const to = facts.changedToMs === null ? null : formatStamp(facts.changedToMs);
  const minute = (stamp: string) => stamp.slice(0, -3);
  const [changed, hint] =
    to === null
      ? [`≥ ${minute(from)}`, t('changedAfter', { from })]
      : minute(to) === minute(from)
        ? [minute(to), to === from ? to : t('changedBetween', { from, to })]
        : [`≤ ${minute(to)}`, t('changedBetween', { from, to })];
  // The server's own znodes have no times.
  const isKnown = (facts.changedToMs ?? facts.changedFromMs) > 0;
  return (
    <>
      <div role="gridcell" className={`mono ${css.number}`}>
        {formatBytes(facts.bytes, tt)}
      </div>
      <div role="gridcell" className={`mono ${css.number}`}>
        {formatCount(facts.children, language)}
      </div>
      <div role="gridcell" className={isKnown ? 'mono' : css.soft} title={isKnown ? hint : undefined}>
        {isKnown ? changed : t('unknown')}
      </div>
      <div role="gridcell" className={css.soft}>
        {facts.owner === null ? t('noOwner') : <SessionName session={facts.owner} />}
      </div>
    </>
  );
}
