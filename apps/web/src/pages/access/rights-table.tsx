import type { AccessRow, Right } from '@vivarium/contract';
import { Minus } from 'lucide-react';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import type { AccessSearch } from '../../shared/url/access-search.ts';
import css from './access.module.css';
import { useAccessTexts } from './en.ts';

const COLUMNS = ['view', 'export', 'edit', 'operate', 'unlock', 'reveal'] as const satisfies readonly Right[];

export interface RightsTableProps {
  readonly rows: readonly AccessRow[];
  /** The user, action and ensemble that are being checked. The matching cell of the table is highlighted. */
  readonly asked: AccessSearch;
}

export function RightsTable({ rows, asked }: RightsTableProps) {
  const t = useAccessTexts();
  const tCommon = useTranslate();
  const cell = (row: AccessRow, right: Right) => (
    <span data-asked={right === asked.right && row.ensembles.some(({ name }) => name === asked.on)}>
      {!row.rights.includes(right) ? (
        <Minus className="faint" size={15} aria-label={t('refused')} />
      ) : right === 'edit' && row.below.length > 0 ? (
        <small className="label">{t('below', { paths: row.below.map(escapeInvisible).join(', ') })}</small>
      ) : (
        <StatusIcon level="ok" label={t('granted')} />
      )}
    </span>
  );
  return (
    <Pane title={t('rows')}>
      <Table
        label={t('rows')}
        rows={rows}
        columns={[
          { head: t('ensemble'), cell: (row) => <Names row={row} />, fit: 'wrap' },
          { head: t('role'), cell: ({ role }) => (role === null ? t('none') : tCommon(`role.${role}`)) },
          ...COLUMNS.map((right) => ({
            head: t(`col.${right}`),
            className: css.cell,
            cell: (row: AccessRow) => cell(row, right),
          })),
        ]}
      />
    </Pane>
  );
}

/** Names of the ensembles in a row. Several names are collapsed into one expandable line. */
function Names({ row: { ensembles, through } }: { readonly row: AccessRow }) {
  const t = useAccessTexts();
  const [tag = null, ...otherTags] = new Set(ensembles.map((each) => each.tag));
  const badges = tag === null || otherTags.length > 0 ? null : <Tag tag={tag} />;
  const names = ensembles.map(({ name, title, tag: own }) =>
    badges === null && own !== null ? `${title ?? name} (${own})` : (title ?? name),
  );
  const source =
    through.length === 0 ? null : (
      <small className="label">{t('through', { names: through.join(', ').replace(/group:/g, '') })}</small>
    );
  if (names.length === 1)
    return (
      <>
        <span>
          <strong>{names[0]}</strong> {badges}
        </span>
        {source}
      </>
    );
  return (
    <details>
      <summary>
        <span>
          <strong>{t('ensembles', { n: names.length })}</strong> {badges}
        </span>
        {source}
      </summary>
      {names.join(', ')}
    </details>
  );
}
