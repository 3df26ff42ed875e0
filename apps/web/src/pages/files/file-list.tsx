import type { CopyView } from '@vivarium/contract';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatStamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { visible } from '../../shared/path.ts';
import plain from '../../shared/ui/plain-table.module.css';
import { Scroller } from '../../shared/ui/scroller.tsx';
import { useFilesTexts } from './en.ts';
import css from './lanes.module.css';

const COLUMNS = ['file', 'zxids', 'time', 'size', 'damage'] as const;

/** The files of a copy as a table, newest first. */
export function FileList({ copy }: { readonly copy: CopyView }) {
  const t = useFilesTexts();
  const tt = useTranslate();
  const local = useLocalText();
  return (
    <Scroller aria-label={t('list', { name: visible(copy.name) })} className={css.list}>
      <table className={plain.table}>
        <thead>
          <tr>
            {COLUMNS.map((column) => (
              <th key={column} scope="col" className="label">
                {t(`column.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {copy.files.toReversed().map(({ name, from, to, bytes, damage }) => (
            <tr key={name} data-damaged={damage !== null}>
              <th scope="row" className="mono">
                {visible(name)}
              </th>
              <td className="mono">{from.zxid === to.zxid ? from.zxid : `${from.zxid} – ${to.zxid}`}</td>
              <td className="mono">{to.atMs === null ? t('unknown') : formatStamp(to.atMs)}</td>
              <td className="mono">{formatBytes(bytes, tt)}</td>
              <td>
                {damage === null
                  ? null
                  : damage.byte === null
                    ? local(damage.label)
                    : t('damageAt', { text: local(damage.label), byte: damage.byte })}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Scroller>
  );
}
