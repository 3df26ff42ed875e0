import { type FieldRow, fieldRows, messageTypeAt, type ProtobufField, ROWS_MAX } from '@vivarium/values';
import { useMemo } from 'react';
import { formatTimestamp } from '../../../../shared/i18n/format.ts';
import { escapeInvisible } from '../../../../shared/path.ts';
import { type Column, Table } from '../../../../shared/ui/table/table.tsx';
import node from '../node.module.css';
import { useValueTexts } from './en.ts';
import css from './value.module.css';

const INDENT_PX = 18;

export interface ProtobufViewProps {
  readonly path: string;
  readonly fields: readonly ProtobufField[];
  readonly hasHbaseHeader: boolean;
  /** Position of the message in the stored bytes; 0 if it was unpacked. */
  readonly offset: number;
}

/** Shows the fields of a protobuf message, with names if its path has a known schema. */
export function ProtobufView({ path, fields, hasHbaseHeader, offset }: ProtobufViewProps) {
  const t = useValueTexts();
  const type = useMemo(
    () =>
      messageTypeAt(
        path,
        hasHbaseHeader,
        fields.map(({ number }) => number),
      ),
    [path, hasHbaseHeader, fields],
  );
  const rows = useMemo(() => fieldRows(fields, type), [fields, type]);
  const columns: Column<FieldRow>[] = [
    {
      head: t('column.field'),
      variant: 'mono',
      cell: ({ depth, name, number }) => (
        <b style={{ paddingLeft: depth * INDENT_PX }}>{name ?? `#${number}`}</b>
      ),
    },
    { head: t('column.number'), variant: 'number', cell: ({ number }) => number },
    {
      head: t('column.type'),
      variant: 'mono',
      cell: (row) => (
        <>
          {row.type} {row.name === null ? <span className="label">{t('guess')}</span> : null}
        </>
      ),
    },
    { head: t('column.value'), variant: 'mono', fit: 'wrap', cell: (row) => <Value {...row} /> },
    {
      head: t('column.bytes'),
      variant: 'number',
      cell: ({ start, end }) => `${offset + start}–${offset + end - 1}`,
    },
  ];
  return (
    <>
      <p className={node.notice}>
        <strong>{t('message')}</strong> {type?.name ?? t('noSchema')}
      </p>
      <Table label={t('fields')} testId="fields" {...{ columns, rows }} />
      <p className={node.notice}>
        {rows.length === ROWS_MAX ? `${t('fields.cut', { n: ROWS_MAX })} ` : ''}
        {t(type === null ? 'fields.guessed' : 'fields.named')}
      </p>
    </>
  );
}

function Value({ name, value }: FieldRow) {
  const t = useValueTexts();
  const isTime = name === 'start_code' && /^1\d{12}$/.test(value ?? '');
  return (
    <span className={value?.startsWith('"') ? css.string : css.number}>
      {escapeInvisible(value ?? '')}{' '}
      {isTime ? (
        <span className="label">{t('localTime', { time: formatTimestamp(Number(value)) })}</span>
      ) : null}
    </span>
  );
}
