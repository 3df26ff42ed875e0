import type { CopyView } from '@vivarium/contract';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import { useFilesTexts } from './en.ts';
import css from './lanes.module.css';

/** The files of a copy as a table, newest first. */
export function FileList({ copy }: { readonly copy: CopyView }) {
  const t = useFilesTexts();
  const tCommon = useTranslate();
  const local = useLocalText();
  const damageOf = ({ damage }: CopyView['files'][number]) =>
    damage &&
    (damage.byte === null
      ? local(damage.label)
      : t('damageAt', { text: local(damage.label), byte: damage.byte }));
  return (
    <Table
      label={t('list', { name: escapeInvisible(copy.name) })}
      rows={copy.files.toReversed()}
      rowData={({ damage }) => ({ 'data-damaged': damage !== null })}
      className={css.list}
      isFlush
      columns={[
        { head: t('column.file'), value: ({ name }) => escapeInvisible(name), variant: 'mono' },
        {
          head: t('column.zxids'),
          cell: ({ from, to }) => (from.zxid === to.zxid ? from.zxid : `${from.zxid} – ${to.zxid}`),
          variant: 'mono',
        },
        {
          head: t('column.time'),
          value: ({ to }) => to.atMs,
          cell: ({ to }) => (to.atMs === null ? t('unknown') : formatTimestamp(to.atMs)),
          variant: 'mono',
        },
        {
          head: t('column.size'),
          value: ({ bytes }) => bytes,
          cell: ({ bytes }) => formatBytes(bytes, tCommon),
          variant: 'number',
        },
        { head: t('column.damage'), value: damageOf, cell: damageOf },
      ]}
    />
  );
}
