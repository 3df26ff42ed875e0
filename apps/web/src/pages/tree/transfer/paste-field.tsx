import { type ChangeEvent, type ClipboardEvent, type RefObject, useEffect } from 'react';
import type { UploadFormat } from '../../../shared/api/transfer.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { tableOfClipboard } from './clipboard-table.ts';

export const PASTED: UploadFormat = { pasted: 'true' };
/** The text of `tableOfClipboard` is quoted like a file, so it has only one reading. */
const TABLE: UploadFormat = { format: 'tsv' };

interface PasteFieldProps {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly text: string;
  /** `pasted` says how to read the text after a paste, and is null after typing. */
  readonly onText: (text: string, pasted: UploadFormat | null) => void;
}

/** The text to import instead of a file. It also receives what is pasted outside the dialog's other fields. */
export function PasteField({ field, text, onText }: PasteFieldProps) {
  const t = useTransferTexts();
  useEffect(() => {
    const onKey = ({ key, ctrlKey, metaKey, target }: KeyboardEvent): void => {
      const isInField = target instanceof Element && target.matches('input:read-write, textarea');
      if (key.toLowerCase() === 'v' && (ctrlKey || metaKey) && !isInField) field.current?.focus();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [field]);
  const onChange = ({ target, nativeEvent }: ChangeEvent<HTMLTextAreaElement>): void =>
    onText(
      target.value,
      nativeEvent instanceof InputEvent && nativeEvent.inputType === 'insertFromPaste' ? PASTED : null,
    );
  const onPaste = (event: ClipboardEvent<HTMLTextAreaElement>): void => {
    const { clipboardData, currentTarget: area } = event;
    const table = tableOfClipboard(clipboardData.getData('text/html'), clipboardData.getData('text/plain'));
    if (table === null) return;
    event.preventDefault();
    const head = area.value.slice(0, area.selectionStart) + table;
    // React misses `setRangeText`, and would report the table as typed when the field loses the focus.
    area.value = head + area.value.slice(area.selectionEnd);
    area.setSelectionRange(head.length, head.length);
    onText(area.value, area.value.trim() === table.trim() ? TABLE : PASTED);
  };
  return (
    <label className="field">
      <span className="label">{t('import.text')}</span>
      <textarea
        ref={field}
        data-first-field
        className="mono"
        rows={4}
        value={text}
        placeholder={'db.host=db1\ndb.port=5432'}
        spellCheck={false}
        autoCapitalize="off"
        onChange={onChange}
        onPaste={onPaste}
      />
    </label>
  );
}

/** Wraps the text for upload. */
export function fileOfText(text: string): File {
  return new File([text], 'pasted.txt');
}
