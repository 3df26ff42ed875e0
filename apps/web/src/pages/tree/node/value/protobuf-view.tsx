import type { ProtobufField } from '@vivarium/values';
import { useMemo } from 'react';
import { formatStamp } from '../../../../shared/i18n/format.ts';
import { visible } from '../../../../shared/path.ts';
import table from '../../../../shared/ui/plain-table.module.css';
import { type FieldRow, fieldRows, ROWS_MAX } from '../decode/protobuf-rows.ts';
import { messageTypeAt } from '../decode/schemas.ts';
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
  const vt = useValueTexts();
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
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <section className={node.scroll} tabIndex={0} aria-label={vt('fields')} data-testid="fields">
        <p className={css.message}>
          <strong>{vt('message')}</strong> {type?.name ?? vt('noSchema')}
        </p>
        <table className={`${table.table} ${node.table} ${css.fields}`}>
          <thead>
            <tr>
              {(['field', 'number', 'type', 'value', 'bytes'] as const).map((column) => (
                <th key={column} scope="col">
                  {vt(`column.${column}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody className="mono">
            {rows.map((row) => (
              <Row key={row.start} row={row} offset={offset} />
            ))}
          </tbody>
        </table>
      </section>
      <p className={node.notice}>
        {rows.length === ROWS_MAX ? `${vt('fields.cut', { n: ROWS_MAX })} ` : ''}
        {vt(type === null ? 'fields.guessed' : 'fields.named')}
      </p>
    </>
  );
}

function Row({ row, offset }: { readonly row: FieldRow; readonly offset: number }) {
  const vt = useValueTexts();
  const { depth, name, number, type, value, start, end } = row;
  const isTime = name === 'start_code' && /^1\d{12}$/.test(value ?? '');
  return (
    <tr>
      <th scope="row">
        <span style={{ paddingLeft: depth * INDENT_PX }}>{name ?? `#${number}`}</span>
      </th>
      <td>{number}</td>
      <td>
        {type} {name === null ? <span className={css.aside}>{vt('guess')}</span> : null}
      </td>
      <td className={value?.startsWith('"') ? css.string : css.number}>
        {visible(value ?? '')}{' '}
        {isTime ? (
          <span className={css.aside}>{vt('localTime', { time: formatStamp(Number(value)) })}</span>
        ) : null}
      </td>
      <td>{`${offset + start}–${offset + end - 1}`}</td>
    </tr>
  );
}
