import { type ChangeEvent, type RefObject, useEffect } from 'react';
import { useTransferTexts } from '../../../shared/transfer/en.ts';

interface PasteFieldProps {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly text: string;
  readonly onText: (text: string, isPasted: boolean) => void;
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
    onText(target.value, nativeEvent instanceof InputEvent && nativeEvent.inputType === 'insertFromPaste');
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
      />
    </label>
  );
}

/** Wraps the text for upload. */
export function fileOfText(text: string): File {
  return new File([text], 'pasted.txt');
}
