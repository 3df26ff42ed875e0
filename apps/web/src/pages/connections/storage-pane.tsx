import { useQuery } from '@tanstack/react-query';
import { storageQuery } from '../../shared/api/connection.ts';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { formatBytes } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import css from './connections.module.css';

const PARTS = ['members', 'history', 'records', 'audit', 'log'] as const;

/** Shows how much disk space each part of the data folder uses. */
export function StoragePane() {
  const t = useTranslate();
  const tConnection = useConnectionTexts();
  const { data, error } = useQuery(storageQuery);
  if (data === undefined)
    return error === null ? null : (
      <Pane title={tConnection('storage')}>
        <ErrorNote error={error} />
      </Pane>
    );
  const all = PARTS.reduce((sum, part) => sum + data[part], 0);
  return (
    <Pane title={tConnection('storage')}>
      <div className={css.body}>
        <p className="mono soft">{data.folder}</p>
        <Facts>
          {PARTS.map((part) => (
            <Fact key={part} name={tConnection(`storage.${part}`)}>
              <span data-testid={`storage-${part}`}>{formatBytes(data[part], t)}</span>
            </Fact>
          ))}
          <Fact name={tConnection('storage.all')}>{formatBytes(all, t)}</Fact>
        </Facts>
        <p className="soft">{tConnection('storage.free', { size: formatBytes(data.freeBytes, t) })}</p>
      </div>
    </Pane>
  );
}
