import { Clock, Undo2 } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { escapeInvisible, nameOf } from '../../../shared/path.ts';
import { addressInValue, registrationInName } from '../../../shared/registration.ts';
import { useStore } from '../../../shared/store.ts';
import { useDraftOf } from '../../../shared/stores/drafts.ts';
import { PREVIEW_BYTES } from '../../../shared/stores/znodes.ts';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { toast } from '../../../shared/ui/overlays/toast.ts';
import { EdgeSpaces } from '../../../shared/ui/text/edge-spaces.tsx';
import { LineChange } from '../../../shared/ui/text/line-change.tsx';
import { useChildrenTexts } from '../children/en.ts';
import { ConflictView, showsBothValues } from '../save/conflict-view.tsx';
import { rebasedLine, useConflict } from '../save/conflicts.ts';
import { useDiscardDrafts } from '../save/use-discard.ts';
import { useWaitingChange, type WaitingChange } from '../save/waiting-saves.ts';
import { cellDraftOf } from './cell-draft.ts';
import { DraftLine } from './draft-line.tsx';
import css from './sheet.module.css';
import { type SheetRow, storedOf } from './sheet-row.ts';
import { hasDraggedText, type PointedText, useTextDrag } from './use-text-drag.ts';

/** Characters that a value keeps before its match, so that the match is in view. */
const LEAD_CHARS = { phone: 4, other: 24 };
const SHOWN_PARAMETERS = /^(group|version|timeout|weight)$/;

function oneLine(text: string): string {
  if (!text.includes('\n')) return escapeInvisible(text);
  return escapeInvisible(
    text
      .replace(/\r?\n\s*/g, '↵ ')
      .replace(/\s+/g, ' ')
      .replace(/↵ $/, '↵'),
  );
}

/** Returns the props of a control in a cell. With Ctrl or Shift, the table selects the row instead. */
export function cellControl(run: (event: MouseEvent) => void) {
  const onClick = (event: MouseEvent): void => {
    event.preventDefault();
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey) run(event);
  };
  return { tabIndex: -1, 'data-selects': true, onClick };
}

interface ValueCellProps {
  readonly row: SheetRow;
  readonly mark: string;
  readonly canWrite: boolean;
  readonly onPick: (pointed: PointedText | null) => void;
  /** The field of an open cell, which covers the value. */
  readonly children: ReactNode;
}

/** A value or its unsaved change, always on one line. */
export function ValueCell({ row, mark, canWrite, onPick, children }: ValueCellProps) {
  const t = useChildrenTexts();
  const discard = useDiscardDrafts();
  const { path } = row;
  const draft = useDraftOf(path);
  const blocksUndo = useStore(toast, (state) => state?.path === path);
  const conflict = useConflict(path, draft);
  const waiting = useWaitingChange(path);
  const drag = useTextDrag();
  const pick = (event: MouseEvent): void => {
    const opened = cellDraftOf(row);
    if (canWrite && typeof opened !== 'string') onPick(drag.finish(event, opened.text));
    // Text that cannot be edited stays selected for copying.
    else if (!hasDraggedText()) onPick(null);
  };
  return (
    <div className={css.cell} data-edited={draft && path} data-conflict={conflict !== null || blocksUndo}>
      {children || (
        <>
          <button
            type="button"
            {...cellControl(pick)}
            {...drag.handlers}
            data-value
            data-editable={canWrite && typeof cellDraftOf(row) !== 'string'}
          >
            {row.flash === undefined ? null : <span key={row.flash} className={css.flash} />}
            {draft && !row.isMasked ? (
              <DraftLine draft={rebasedLine(draft, conflict) ?? draft} />
            ) : (
              (waiting && !row.isMasked && waitingLine(waiting)) || <Value row={row} mark={mark} />
            )}
          </button>
          {waiting && !draft && (
            <Clock size={13} className={css.waiting} role="img" aria-label={t('edit.waiting')} />
          )}
          {draft && conflict !== null && (
            <ConflictView {...{ path, draft, conflict }} canCompare={!showsBothValues(draft, conflict)} />
          )}
          {draft && conflict === null && (
            <button
              type="button"
              className={css.revert}
              title={t('edit.revert')}
              {...cellControl(() => discard(path))}
            >
              <Undo2 size={13} />
            </button>
          )}
        </>
      )}
    </div>
  );
}

/** Returns null if the change is too long or not text. */
function waitingLine({ draft, row }: WaitingChange): ReactNode {
  if (draft !== undefined) return <DraftLine draft={draft} />;
  const { before, after } = row?.data ?? {};
  if (before?.text == null || after?.text == null) return null;
  const isCut = [before, after].some(({ isCutBefore, isCutAfter }) => isCutBefore || isCutAfter);
  return isCut ? null : <LineChange before={before.text} after={after.text} />;
}

function Value({ row, mark: query }: Pick<ValueCellProps, 'row' | 'mark'>) {
  const t = useChildrenTexts();
  const tCommon = useTranslate();
  const { facts, lines, line, times = 1 } = row;
  const isMatch = row.what === 'data';
  const leadChars = LEAD_CHARS[useIsPhone() ? 'phone' : 'other'];
  // A key of nested YAML has a line but no literal match, and its line has only the last name.
  const mark = line !== undefined && row.times === undefined ? query.replace(/.*\./, '') : query;
  const text = isMatch ? aroundMatch(row, mark, leadChars) : row.text;
  const { bytes = 0, children = 0 } = facts ?? {};
  const address = !isMatch && text && (facts?.owner || text.includes('"id":')) && addressInValue(text);
  const registration = registrationInName(nameOf(row.path))?.parameters.filter(([name]) =>
    SHOWN_PARAMETERS.test(name),
  );
  const size = lines ? t('value.lines', { n: lines }) : bytes > PREVIEW_BYTES && formatBytes(bytes, tCommon);
  const notes = isMatch
    ? [times > 1 && t('value.more', { n: times - 1 })]
    : [size, ...(registration ?? []).map((pair) => escapeInvisible(pair.join('=')))];
  return (
    <>
      {address ? <b className="mono">{escapeInvisible(address)}</b> : null}
      {line === undefined ? null : <small>{t('value.line', { n: line })}</small>}
      {text ? (
        <span className={address ? 'mono soft' : 'mono'} title={oneLine(text)} data-text>
          <EdgeSpaces text={bytes > PREVIEW_BYTES ? oneLine(text).trimEnd() : oneLine(text)} mark={mark} />
        </span>
      ) : (
        // A folder without a value is nothing to point out.
        <em className={bytes === 0 && children > 0 ? 'unseen' : 'soft'} data-text>
          {row.isUnread ? '…' : t(`value.${whyNoText(row)}`)}
        </em>
      )}
      {children > 0 ? <small data-children>{t('total', { n: children })}</small> : null}
      {notes.some(Boolean) ? <small>{notes.filter(Boolean).join(' · ')}</small> : null}
    </>
  );
}

function whyNoText({ facts, isMasked }: SheetRow): 'denied' | 'masked' | 'empty' | 'binary' {
  if (facts === null) return 'denied';
  if (isMasked) return 'masked';
  return facts.bytes === 0 ? 'empty' : 'binary';
}

/** Returns the line of an excerpt that has the match, beginning shortly before it. */
function aroundMatch(row: SheetRow, mark: string, leadChars: number): string {
  const placeIn = (text: string): number => text.toLowerCase().indexOf(mark.toLowerCase());
  const lines = [...(storedOf(row)?.text?.split(/\r?\n\s*/) ?? []), ...(row.detail?.split(/\r?\n\s*/) ?? [])];
  const line = lines.find((each) => placeIn(each) >= 0) ?? row.detail ?? '';
  const cut = placeIn(line) - leadChars;
  return cut > 0 ? `…${line.slice(cut).replace(/^\p{Surrogate}/u, '')}` : line;
}
