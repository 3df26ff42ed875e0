import { Undo2 } from 'lucide-react';
import { type MouseEvent, useEffect } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { nameOf, visible } from '../../../shared/path.ts';
import { addressInValue, registrationInName } from '../../../shared/registration.ts';
import { type Draft, drafts } from '../../../shared/stores/drafts.ts';
import { draftOver, keepEdit, noteStored, useDraftOf } from '../../../shared/stores/row-edits.ts';
import { LineChange } from '../../../shared/ui/line-change.tsx';
import { Marked } from '../../../shared/ui/marked.tsx';
import { useIsPhone } from '../../../shared/ui/use-is-phone.ts';
import { useChildrenTexts } from '../children/en.ts';
import css from './sheet.module.css';
import { type SheetRow, storedOf } from './sheet-row.ts';

/** Characters that a value keeps before its match, so that the match is in view. */
const LEAD_CHARS = { phone: 4, other: 24 };
const SHORT_BYTES = 200;
const TOLD_PARAMETERS = /^(group|version|timeout|weight)$/;

const oneLine = (text: string): string =>
  visible(
    text
      .replace(/\r?\n\s*/g, '↵ ')
      .replace(/\s+/g, ' ')
      .replace(/↵ $/, '↵'),
  );

/** Returns the props of a control in a cell. With Ctrl or Shift, the table selects the row instead. */
export function cellControl(run: () => void) {
  const onClick = (event: MouseEvent): void => {
    event.preventDefault();
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey) run();
  };
  return { tabIndex: -1, 'data-selects': true, onClick };
}

interface ValueCellProps {
  readonly row: SheetRow;
  readonly mark: string;
  readonly isEditable: boolean;
  readonly onPick: () => void;
}

/** A value on one line, or its unsaved change. */
export function ValueCell({ row, mark, isEditable, onPick }: ValueCellProps) {
  const edit = useDraftOf(row.path);
  // A text that passes through the old value is briefly no edit, and so can miss a change on the stream.
  useEffect(() => {
    const stored = edit?.theirs === undefined && !row.isUnread ? storedOf(row) : null;
    if (stored !== null && stored.czxid === edit?.baseCzxid) noteStored(row.path, stored);
  }, [row, edit]);
  return (
    <div className={css.cell} data-edited={edit?.isInRow}>
      <button type="button" {...cellControl(onPick)} data-value data-editable={isEditable}>
        {row.flash === undefined ? null : <span key={row.flash} className={css.flash} />}
        {edit?.isInRow ? (
          <LineChange before={edit.theirs ? (row.text ?? '…') : edit.baseText} after={edit.text} />
        ) : (
          <Value row={row} mark={mark} />
        )}
      </button>
      {edit?.isInRow ? <EditChoice path={row.path} edit={edit} /> : null}
    </div>
  );
}

function Value({ row, mark: query }: Pick<ValueCellProps, 'row' | 'mark'>) {
  const t = useChildrenTexts();
  const tt = useTranslate();
  const { facts, lines, line, times = 1 } = row;
  const isMatch = row.what === 'data';
  const leadChars = LEAD_CHARS[useIsPhone() ? 'phone' : 'other'];
  // A key of nested YAML has a line but no literal match, and its line has only the last name.
  const mark = line !== undefined && row.times === undefined ? query.replace(/.*\./, '') : query;
  const text = isMatch ? aroundMatch(row, mark, leadChars) : row.text;
  const { bytes = 0, children = 0 } = facts ?? {};
  const address = !isMatch && text && (facts?.owner || text.includes('"id":')) && addressInValue(text);
  const told = registrationInName(nameOf(row.path))?.parameters.filter(([name]) =>
    TOLD_PARAMETERS.test(name),
  );
  const size = lines ? t('value.lines', { n: lines }) : bytes > SHORT_BYTES && formatBytes(bytes, tt);
  const notes = isMatch
    ? [times > 1 && t('value.more', { n: times - 1 })]
    : [size, ...(told ?? []).map((pair) => visible(pair.join('=')))];
  return (
    <>
      {address ? <b className="mono">{visible(address)}</b> : null}
      {line === undefined ? null : <small>{t('value.line', { n: line })}</small>}
      {text ? (
        <span className={address ? 'mono soft' : 'mono'} title={oneLine(text)} data-text>
          <Marked text={oneLine(text)} mark={mark} />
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
  const lines = [storedOf(row)?.text ?? '', ...(row.detail?.split(/\r?\n\s*/) ?? [])];
  const line = lines.find((each) => placeIn(each) >= 0) ?? row.detail ?? '';
  const cut = placeIn(line) - leadChars;
  return cut > 0 ? `…${line.slice(cut).replace(/^\p{Surrogate}/u, '')}` : line;
}

/** Takes an edit back, or decides between it and another client's change. */
export function EditChoice({ path, edit }: { readonly path: string; readonly edit: Draft }) {
  const t = useChildrenTexts();
  const { theirs, baseText, text } = edit;
  const short = (value: string | null) => ({ text: value && value.length <= 10 ? value : '' });
  const drop = (): void => drafts.delete(path);
  if (theirs === undefined)
    return (
      <button type="button" className={css.revert} title={t('edit.revert')} {...cellControl(drop)}>
        <Undo2 size={13} />
      </button>
    );
  return (
    <span className={css.conflict} data-testid="conflict">
      {theirs === null ? t('edit.deleted') : t('edit.changed', short(baseText))}
      <button type="button" onClick={drop}>
        {theirs === null ? t('edit.revert') : t('edit.keep', short(theirs.text))}
      </button>
      {theirs && (
        <button type="button" onClick={() => keepEdit(path, draftOver(theirs, text))}>
          {t('edit.use', short(text))}
        </button>
      )}
    </span>
  );
}
