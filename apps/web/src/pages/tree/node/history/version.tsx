import { useQuery } from '@tanstack/react-query';
import type { NodeHistory, NodeVersion, NodeView } from '@vivarium/contract';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { dataBeforeQuery } from '../../../../shared/api/history.ts';
import { changedValuesQuery } from '../../../../shared/api/undo.ts';
import { bytesOfBase64, textOfBytes } from '../../../../shared/http/bytes.ts';
import { authorName } from '../../../../shared/i18n/author-name.ts';
import { formatTimestamp } from '../../../../shared/i18n/format.ts';
import { useTranslate } from '../../../../shared/i18n/language.ts';
import { escapeInvisible } from '../../../../shared/path.ts';
import { sourceHas } from '../../../../shared/source.ts';
import { useSessionId } from '../../../../shared/stores/session-ids.ts';
import { Button } from '../../../../shared/ui/controls/button.tsx';
import { ChangeDiff } from '../../../../shared/undo/change-diff.tsx';
import { useTreeParams } from '../../../../shared/url/use-tree-params.ts';
import { DataDiff } from '../../../../shared/values/data-diff.tsx';
import { useNodeTexts } from '../../en.ts';
import css from '../node.module.css';
import { SaveButton } from '../value/files.tsx';
import { useHistoryTexts } from './en.ts';
import type { VersionRow } from './history-rows.ts';
import { RestoreButton } from './restore-button.tsx';

const PREVIEW_CHARS = 200;
const MARKS = ['isUndo', 'isUndone', 'isUnconfirmed'] as const;

interface BodyProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
  readonly row: VersionRow;
  readonly history: NodeHistory;
}

interface VersionProps extends BodyProps {
  /** Whether to request the value if the tap has not recorded it. */
  readonly readsValue: boolean;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

/** One change of a znode, which opens to show its difference. */
export function Version({ isOpen, readsValue, onToggle, ...props }: VersionProps) {
  const tNode = useNodeTexts();
  const tHistory = useHistoryTexts();
  const t = useTranslate();
  const idOf = useSessionId();
  const { change, version, atMs, own, tapped } = props.row;
  const { data: written } = useQuery({
    ...changedValuesQuery(own?.id ?? '', props.node.path),
    enabled: readsValue && own !== undefined && tapped === undefined,
  });
  const data = change === 'created' || change === 'data' ? (tapped?.data ?? written?.data?.after) : null;
  return (
    <li data-change={change}>
      <button type="button" className={`row ${css.version}`} aria-expanded={isOpen} onClick={onToggle}>
        {isOpen ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
        <strong>{tNode(`history.${change}`)}</strong>
        {change === 'deleted' ? null : <span className="label">v{version}</span>}
        <span className={`mono cut ${css.value}`}>{props.node.isMasked ? null : previewOf(data)}</span>
        {MARKS.filter((mark) => own?.[mark]).map((mark) => (
          <span key={mark} className="soft">
            {tHistory(mark)}
          </span>
        ))}
        <span className="soft">
          {own?.who
            ? authorName(own.who, t)
            : tapped
              ? tHistory('session', { id: idOf(tapped.txn.session) })
              : 'Vivarium'}
        </span>
        <span className="label" title={tapped && `zxid ${tapped.txn.zxid}`}>
          {formatTimestamp(atMs)}
        </span>
      </button>
      {isOpen ? (
        <div className={css.sheet}>
          <Body {...props} />
        </div>
      ) : null}
    </li>
  );
}

/** Returns the beginning of a text value on one line. */
function previewOf(data: string | null | undefined): string | null {
  const text = data ? textOfBytes(bytesOfBase64(data)) : null;
  return text && escapeInvisible(text.slice(0, PREVIEW_CHARS).replace(/\s+/g, ' '));
}

function Body(props: BodyProps) {
  const t = useNodeTexts();
  const {
    node,
    row: { own, tapped },
  } = props;
  const recorded = tapped?.isNull ? null : (tapped?.data ?? undefined);
  if (own !== undefined)
    return (
      <ChangeDiff id={own.id} path={node.path}>
        {(data, isRevealed) =>
          // A save would make the value visible without a warning. Undo and the restore of a past state give one.
          isRevealed && !node.isMasked ? (
            <ActionButtons {...props} after={undefined} />
          ) : (
            <ActionButtons
              {...props}
              before={data?.before}
              after={data?.after === undefined ? recorded : data.after}
            />
          )
        }
      </ChangeDiff>
    );
  if (tapped === undefined) return null;
  const { data, withheld } = tapped;
  if (data !== null) return <DataChange {...props} version={tapped} after={recorded} />;
  return (
    <>
      <p className="soft">{withheld === null ? t('history.noData') : t(`history.withheld.${withheld}`)}</p>
      <ActionButtons {...props} after={recorded} />
    </>
  );
}

interface ActionButtonsProps extends BodyProps {
  /** Base64, null for no data, or undefined if unknown. */
  readonly before?: string | null | undefined;
  readonly after: string | null | undefined;
}

function ActionButtons({ node, canWrite, row: { tapped }, before, after }: ActionButtonsProps) {
  const t = useNodeTexts();
  const tHistory = useHistoryTexts();
  const { go } = useTreeParams();
  return (
    <div className={`row ${css.actions}`}>
      {after && !node.isMasked ? <SaveButton path={node.path} stored={bytesOfBase64(after)} /> : null}
      {tapped && (
        <Button variant="quiet" onClick={() => void go({ at: tapped.txn.zxid })}>
          {t('history.then')}
        </Button>
      )}
      {before === undefined || !sourceHas('writes') ? null : (
        <RestoreButton {...{ node, canWrite }} data={before}>
          {tHistory('restoreBefore')}
        </RestoreButton>
      )}
      {after === undefined || !sourceHas('writes') ? null : (
        <RestoreButton {...{ node, canWrite }} data={after}>
          {t('history.restore')}
        </RestoreButton>
      )}
    </div>
  );
}

/** Shows a version's data, as a diff if the data before it is known. */
function DataChange({ version, ...props }: ActionButtonsProps & { readonly version: NodeVersion }) {
  const t = useNodeTexts();
  const { data: before, isPending } = useQuery(dataBeforeQuery(props.history, version));
  if (isPending) return <p className="soft">{t('history.reading')}</p>;
  return (
    <>
      {before == null ? <p className="soft">{t('history.noBefore')}</p> : null}
      {version.dataLength === 0 ? (
        <p className="soft">{t(version.isNull === true ? 'history.null' : 'history.empty')}</p>
      ) : null}
      <DataDiff
        before={before?.data ?? ''}
        after={version.data ?? ''}
        beforeLabel={t('history.before')}
        afterLabel={t('history.after', { n: version.dataLength })}
      />
      <ActionButtons {...props} before={version.change === 'created' ? undefined : before?.data} />
    </>
  );
}
