import { useQuery } from '@tanstack/react-query';
import type { NodeHistory, NodeVersion, NodeView } from '@vivarium/contract';
import type { Bytes } from '@vivarium/values';
import { useMemo, useState } from 'react';
import { dataBeforeQuery, historyQuery } from '../../../shared/api/history.ts';
import { formatStamp } from '../../../shared/i18n/format.ts';
import { sourceHas } from '../../../shared/source.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { useWriteBlock } from '../../../shared/stores/write-block.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { SightLink } from '../../../shared/ui/sight-link.tsx';
import { usePlace } from '../../../shared/url/use-place.ts';
import { bytesOfBase64 } from '../../../shared/wire/bytes.ts';
import { useNodeTexts } from '../en.ts';
import { DataDiff } from './data-diff.tsx';
import { isEdited, replacingDraft } from './draft.ts';
import css from './node.module.css';
import { FailedSheet, Sheet } from './sheet.tsx';
import { useValueTexts } from './value/en.ts';
import { SaveButton } from './value/files.tsx';

export interface HistoryPartProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
}

/**
 * Lists the known versions with their changes. Restoring one creates a draft, which is reviewed like any
 * other edit.
 */
export function HistoryPart({ node, canWrite }: HistoryPartProps) {
  const nt = useNodeTexts();
  const { go } = usePlace();
  const [open, setOpen] = useState<string | null>(null);
  const { data, error } = useQuery(historyQuery(node));
  if (error !== null) return <FailedSheet error={error} />;
  if (data === undefined) return <p className={css.wait}>{nt('history.reading')}</p>;
  const { versions, keptFrom, more } = data;
  const restore = (bytes: Bytes, isNull: boolean): void => {
    const draft = replacingDraft(node, bytes, isNull);
    if (isEdited(draft)) drafts.set(node.path, draft);
    void go({ tab: 'data', as: undefined, show: undefined });
  };
  return (
    <Sheet tab="history">
      <p className={css.soft}>
        {keptFrom === null ? (
          <>
            {nt('history.none')} <SightLink />
          </>
        ) : (
          nt('history.from', { zxid: keptFrom })
        )}
        {more ? ` ${nt('history.more')}` : ''}
      </p>
      <ol className={css.versions}>
        {versions.toReversed().map((version) => (
          <Version
            key={version.txn.zxid + version.change}
            version={version}
            history={data}
            isOpen={open === version.txn.zxid}
            onToggle={() => setOpen(open === version.txn.zxid ? null : version.txn.zxid)}
            onRestore={canWrite ? restore : null}
          />
        ))}
      </ol>
    </Sheet>
  );
}

interface VersionProps {
  readonly version: NodeVersion;
  readonly history: NodeHistory;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  readonly onRestore: ((bytes: Bytes, isNull: boolean) => void) | null;
}

function Version({ version, history, isOpen, onToggle, onRestore }: VersionProps) {
  const nt = useNodeTexts();
  const vt = useValueTexts();
  const { path, go } = usePlace();
  const block = useWriteBlock('edit', path);
  const { txn, change, data, withheld } = version;
  const bytes = useMemo(() => (isOpen && data !== null ? bytesOfBase64(data) : null), [isOpen, data]);
  return (
    <li data-change={change}>
      <button type="button" className={css.version} aria-expanded={isOpen} onClick={onToggle}>
        <span className={css.change}>{nt(`history.${change}`)}</span>
        <span className="mono">{change === 'deleted' ? '' : `v${version.version}`}</span>
        <span className="mono">{txn.zxid}</span>
        <span className="mono">{txn.session}</span>
        <span className={css.when}>{formatStamp(txn.atMs)}</span>
      </button>
      {isOpen ? (
        <div className={css.versionBody}>
          {data === null ? (
            <p className={css.soft}>
              {withheld === null ? nt('history.noData') : nt(`history.withheld.${withheld}`)}
            </p>
          ) : (
            <DataChange history={history} version={version} />
          )}
          <div className={css.actions}>
            {bytes?.length ? <SaveButton path={path} stored={bytes} /> : null}
            <Button onClick={() => void go({ at: txn.zxid })}>{nt('history.then')}</Button>
            {bytes === null || !sourceHas('writes') ? null : (
              <Button
                block={block ?? (drafts.get(path) === undefined ? null : vt('draft.first'))}
                disabled={onRestore === null}
                onClick={() => onRestore?.(bytes, version.isNull === true)}
              >
                {nt('history.restore')}
              </Button>
            )}
          </div>
        </div>
      ) : null}
    </li>
  );
}

/** Shows a version's data, as a diff if the data before it is known. */
function DataChange({ history, version }: Pick<VersionProps, 'history' | 'version'>) {
  const nt = useNodeTexts();
  const { data: before, isPending } = useQuery(dataBeforeQuery(history, version));
  if (isPending) return <p className={css.soft}>{nt('history.reading')}</p>;
  return (
    <>
      {before == null ? <p className={css.soft}>{nt('history.noBefore')}</p> : null}
      {version.dataLength === 0 ? (
        <p className={css.soft}>{nt(version.isNull === true ? 'history.null' : 'history.empty')}</p>
      ) : null}
      <DataDiff
        before={before ?? ''}
        after={version.data ?? ''}
        beforeLabel={nt('history.before')}
        afterLabel={nt('history.after', { n: version.dataLength })}
      />
    </>
  );
}
