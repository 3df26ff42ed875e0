import type { ListingRow } from '@vivarium/contract';
import { formatBytes, formatCount, formatStamp } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { visible, visibleName } from '../../../shared/path.ts';
import { SessionName } from '../../../shared/ui/links.tsx';
import { Name } from '../../../shared/ui/name.tsx';
import type { Column } from '../../../shared/ui/table/table.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

const lineOf = (text: string): string => visible(text.replace(/\s+/g, ' '));

/** Returns the columns of the table of children. Their ids are those by which the server sorts. */
export function useChildColumns(onOpen: (row: ListingRow) => void): Column<ListingRow>[] {
  const t = useChildrenTexts();
  const tt = useTranslate();
  return [
    {
      id: 'name',
      head: t('column.name'),
      look: 'mono',
      title: ({ name }) => visibleName(name),
      cell: (row) => (
        <button type="button" tabIndex={-1} className={css.name} onClick={() => onOpen(row)}>
          <Name of={row.name} />
        </button>
      ),
    },
    {
      id: 'value',
      head: t('column.value'),
      className: 'soft',
      title: ({ text }) => (text ? lineOf(text) : undefined),
      cell: ({ text, facts, isMasked }) => {
        if (text) return <span className="mono">{lineOf(text)}</span>;
        const why = facts === null ? 'denied' : isMasked ? 'masked' : facts.bytes === 0 ? 'empty' : 'binary';
        return <em>{t(`value.${why}`)}</em>;
      },
    },
    {
      id: 'size',
      head: t('column.size'),
      look: 'number',
      width: 92,
      cell: ({ facts }) => facts && formatBytes(facts.bytes, tt),
    },
    {
      id: 'children',
      head: t('column.children'),
      look: 'number',
      width: 80,
      cell: ({ facts }) => facts && formatCount(facts.children),
    },
    {
      id: 'changed',
      head: t('column.changed'),
      hint: t('changedHint'),
      width: 152,
      cell: ({ facts }) => facts && <Changed facts={facts} />,
    },
    {
      id: 'owner',
      head: t('column.owner'),
      className: 'soft',
      width: 96,
      cell: ({ facts }) =>
        facts && (facts.owner === null ? t('noOwner') : <SessionName session={facts.owner} />),
    },
  ];
}

function Changed({ facts }: { readonly facts: NonNullable<ListingRow['facts']> }) {
  const t = useChildrenTexts();
  // The server's own znodes have no times.
  if ((facts.changedToMs ?? facts.changedFromMs) <= 0) return <span className="soft">{t('unknown')}</span>;
  const from = formatStamp(facts.changedFromMs);
  const to = facts.changedToMs === null ? null : formatStamp(facts.changedToMs);
  const minute = (stamp: string) => stamp.slice(0, -3);
  const [changed, hint] =
    to === null
      ? [`≥ ${minute(from)}`, t('changedAfter', { from })]
      : minute(to) === minute(from)
        ? [minute(to), to === from ? to : t('changedBetween', { from, to })]
        : [`≤ ${minute(to)}`, t('changedBetween', { from, to })];
  return (
    <span className="mono" title={hint}>
      {changed}
    </span>
  );
}
