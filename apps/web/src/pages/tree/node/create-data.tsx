import type { ValueProblem } from '@vivarium/values';
import { type KeyboardEvent, useRef, useState } from 'react';
import { escapeInvisible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { useNodeTexts } from '../en.ts';
import { indentOnTab } from './indent.ts';
import { useValueTexts } from './value/en.ts';
import { LoadButton, type LoadedFile } from './value/files.tsx';
import { ProblemNote } from './value/problem-note.tsx';

interface DataProps {
  readonly data: string | LoadedFile;
  readonly onData: (data: string | LoadedFile) => void;
}

/** The data of a new znode. Tab indents only in a text of several lines, so that it leaves a short value as it is. */
export function DataField({ id, data, onData }: DataProps & { readonly id: string }) {
  const t = useNodeTexts();
  const tValue = useValueTexts();
  /** Whether the next Tab leaves the field: after Esc, and until a key is typed in it. */
  const mayLeave = useRef(true);
  const isEscaped = useRef(false);
  if (typeof data !== 'string')
    return <p>{tValue('file.chosen', { name: escapeInvisible(data.name), size: data.bytes.length })}</p>;
  const indents = data.includes('\n');
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const { key } = event;
    if (event.nativeEvent.isComposing || key === 'Shift') return;
    // The first Esc only releases Tab.
    if (key === 'Escape' && indents && !isEscaped.current) event.preventDefault();
    if (indents && !mayLeave.current) indentOnTab(event.nativeEvent);
    isEscaped.current = key === 'Escape';
    mayLeave.current = key === 'Escape' || (key === 'Tab' && !event.defaultPrevented);
  };
  return (
    <div>
      <label className="field">
        <span className="label">{t('create.data')}</span>
        <textarea
          id={id}
          className="mono"
          rows={5}
          value={data}
          spellCheck={false}
          onKeyDown={onKeyDown}
          onPointerDown={() => {
            mayLeave.current = false;
          }}
          onChange={(event) => onData(event.target.value)}
        />
      </label>
      {indents ? <p className="label unseen-on-phone">{t('create.tab')}</p> : null}
    </div>
  );
}

interface DataWarningProps {
  readonly fieldId: string;
  readonly warning: ValueProblem | 'unchecked' | null;
  /** False for a file, which is not shown. */
  readonly isEditable: boolean;
}

/** Names a syntax error in the data of a new znode. */
export function DataWarning({ fieldId, warning, isEditable }: DataWarningProps) {
  const t = useNodeTexts();
  if (warning === null) return null;
  if (warning === 'unchecked')
    return (
      <p className="caution" role="status">
        {t('create.unchecked')}
      </p>
    );
  const show = (offset: number): void => {
    const field = document.getElementById(fieldId);
    field?.focus();
    if (field instanceof HTMLTextAreaElement) field.setSelectionRange(offset, offset);
  };
  const { problem, text, language } = warning;
  return <ProblemNote problem={problem} text={text} format={language} onShow={isEditable ? show : null} />;
}

/** Takes the data of a new znode from a file. */
export function DataFile({ path, data, onData }: DataProps & { readonly path: string }) {
  const t = useValueTexts();
  const [refusal, onRefuse] = useState<string | null>(null);
  const onFile = (file: LoadedFile): void => {
    onRefuse(null);
    onData(file);
  };
  return (
    <div>
      <LoadButton
        {...{ path, onFile, onRefuse }}
        disabledReason={typeof data === 'string' && data !== '' ? t('file.typed') : null}
      />
      {typeof data === 'string' ? null : (
        <Button variant="quiet" onClick={() => onData('')}>
          {t('file.remove')}
        </Button>
      )}
      {refusal === null ? null : <p role="alert">{refusal}</p>}
    </div>
  );
}
