import { useQuery } from '@tanstack/react-query';
import type { NodeView, OtherWrites } from '@vivarium/contract';
import { useState } from 'react';
import { historyQuery } from '../../../shared/api/history.ts';
import { ownHistoryQuery } from '../../../shared/api/undo.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { sourceHas } from '../../../shared/source.ts';
import { VisibilityLink } from '../../../shared/ui/links/visibility-link.tsx';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { useNodeTexts } from '../en.ts';
import { BackupValues } from './history/backup-values.tsx';
import { useHistoryTexts } from './history/en.ts';
import { historyRows } from './history/history-rows.ts';
import { Version } from './history/version.tsx';
import { FailedSheet, Sheet } from './sheet.tsx';

/** A znode's change is reported before its write is confirmed, so a young unconfirmed write is read again, ms. */
const CONFIRM_MS = 1_000;
const CONFIRM_READS = 10;
/** Without the tap, each row's value needs a request. */
const OWN_VALUES_MAX = 10;

export interface HistoryTabProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
}

/** Lists the changes of a znode that were made through Vivarium, those that the tap has recorded, and backups. */
export function HistoryTab({ node, canWrite }: HistoryTabProps) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const tHistory = useHistoryTexts();
  const [open, setOpen] = useState<string | null>();
  const { data: history, error } = useQuery(historyQuery(node));
  const own = useQuery({
    ...ownHistoryQuery(node),
    enabled: sourceHas('writes'),
    refetchInterval: ({ state }) =>
      state.data?.changes.at(-1)?.isUnconfirmed === true &&
      state.dataUpdateCount < CONFIRM_READS &&
      CONFIRM_MS,
  });
  if (error !== null) return <FailedSheet error={error} />;
  if (history === undefined || own.isLoading) return <p className="note">{tNode('history.reading')}</p>;
  const { versions, keptFrom, more } = history;
  const rows = historyRows(versions, own.data);
  const newest = rows.find((row) => !('others' in row));
  if (open === undefined && newest !== undefined) setOpen(newest.key);
  return (
    <Sheet tab="history">
      <ErrorNote error={own.error} />
      {rows.length === 0 && own.data !== undefined ? <p>{tHistory('none')}</p> : null}
      <ol>
        {rows.map((row, index) =>
          'others' in row ? (
            <Others key={row.key} others={row.others} />
          ) : (
            <Version
              key={row.key}
              {...{ node, canWrite, row, history }}
              readsValue={index < OWN_VALUES_MAX}
              isOpen={open === row.key}
              onToggle={() => setOpen(open === row.key ? null : row.key)}
            />
          ),
        )}
      </ol>
      {sourceHas('writes') ? <BackupValues key={node.path} {...{ node, canWrite }} /> : null}
      <p className="label">
        {[
          (more || own.data?.more) && tNode('history.more'),
          keptFrom === null
            ? tHistory('noTap')
            : versions[0]?.change !== 'created' && tHistory('from', { zxid: keptFrom }),
        ]
          .filter(Boolean)
          .join(t('between.sentences'))}{' '}
        {keptFrom === null ? <VisibilityLink /> : null}
      </p>
    </Sheet>
  );
}

function Others({ others: { znode, data, acl } }: { readonly others: OtherWrites }) {
  const t = useHistoryTexts();
  const parts = [
    znode !== null && t(`others.${znode}`),
    data > 0 && t('others.data', { n: data }),
    acl > 0 && t('others.acl', { n: acl }),
  ];
  return (
    <li className="note" data-testid="other-writes">
      {t('others', { what: parts.filter(Boolean).join(t('and')) })}
    </li>
  );
}
