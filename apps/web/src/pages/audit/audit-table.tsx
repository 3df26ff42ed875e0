import type { AuditRecord } from '@vivarium/contract';
import { formatStamp } from '../../shared/i18n/format.ts';
import { visible } from '../../shared/path.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { Name } from '../../shared/ui/name.tsx';
import { Table, type TableProps } from '../../shared/ui/table/table.tsx';
import css from './audit.module.css';
import { useAuditTexts } from './en.ts';

/** Lists audit records, the latest first. They cannot be sorted, because only the latest are loaded. */
export function AuditTable(props: Omit<TableProps<AuditRecord>, 'label' | 'columns'>) {
  const at = useAuditTexts();
  const nameOf = useMemberName();
  return (
    <Table
      {...props}
      label={at('records')}
      testId="audit"
      isStacked
      rowKey={({ seq }) => seq}
      rowData={({ seq }) => ({ 'data-seq': seq })}
      columns={[
        { head: at('when'), look: 'mono', cell: (record) => formatStamp(Date.parse(record.at)) },
        { head: at('what'), look: 'mono', className: css.op, cell: ({ op }) => op },
        {
          head: at('where'),
          look: 'mono',
          fit: 'fill',
          title: ({ path }) => (path === null ? undefined : visible(path)),
          cell: ({ path, members: ids }) => (path === null ? ids.map(nameOf).join(', ') : <Name of={path} />),
        },
        { head: at('actor'), cell: ({ who }) => who },
        { head: at('outcome'), cell: (record) => <Outcome record={record} /> },
      ]}
    />
  );
}

/** Outcome of an operation; unknown if its end was not recorded. */
export function Outcome({ record: { outcome, isRunning } }: { readonly record: AuditRecord }) {
  const at = useAuditTexts();
  if (isRunning) return at('outcome.running');
  if (outcome === 'ok') return <span className={css.ok}>{at('outcome.ok')}</span>;
  if (outcome === 'cancelled' || outcome === 'failed' || outcome === 'interrupted')
    return <span className={css.failed}>{at(`outcome.${outcome}`)}</span>;
  if (outcome === null) return <span className={css.unknown}>{at('outcome.unknown')}</span>;
  return <span className={`mono ${css.failed}`}>{outcome}</span>;
}
