import type { NodeView } from '@vivarium/contract';
import { type KeyboardEvent, useMemo, useRef } from 'react';
import { type GuardDraft, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { Button } from '../../../shared/ui/button.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Part } from '../../../shared/ui/part.tsx';
import { useNodeTexts } from '../en.ts';
import { AuthButton } from './auth-button.tsx';
import { CodeArea } from './code/lazy-code-area.ts';
import { lineBreakOf } from './code/line-breaks.ts';
import { Conflict } from './conflict.tsx';
import { languageOf } from './decode/formats.ts';
import type { Opened } from './decode/view.ts';
import { isJson, layOutJson } from './json/json-layout.ts';
import { useFormatted } from './json/use-formatted.ts';
import css from './node.module.css';
import { type Caret, PlainArea } from './plain-area.tsx';
import { Review } from './review.tsx';
import { encodeText, useDraft } from './use-draft.ts';
import { useValueTexts } from './value/en.ts';

/** Default of jute.maxbuffer, which limits the whole request. */
const LIMIT_BYTES = 1_048_575;
const NEAR_BYTES = 0.9 * LIMIT_BYTES;
/** Maximum length of a text that gets syntax highlighting, unless it is formatted JSON. */
const COLOURED_MAX = 262_144;

export interface EditorProps {
  readonly node: NodeView;
  readonly text: string;
  readonly opened: Opened;
  /** Whether JSON is shown formatted. */
  readonly formats: boolean;
  readonly canWrite: boolean;
}

/**
 * Editor for a znode's data. A save is conditional on the version that the user saw. If the node changes during
 * editing, the editor reports a conflict and keeps the typed text.
 */
export function Editor({ node, text, opened, formats, canWrite }: EditorProps) {
  const nt = useNodeTexts();
  const editing = useDraft(node, text, opened);
  const { draft, state, step, setStep, fault, send, discard, keepMine } = editing;
  const guard = useGuardDraft(node.path);
  const { shown, isFormatted, type } = useFormatted(draft.text, formats, editing.type);
  const isLarge = shown.length > COLOURED_MAX;
  // Packing a large text takes too long for each key, so that waits for the review.
  const measures = step !== 'edit' || !isLarge || opened.steps.length === 0;
  const encoded = useMemo(
    () => (measures ? encodeText(opened, draft.text) : null),
    [measures, opened, draft.text],
  );
  const bytes = typeof encoded === 'string' ? null : (encoded?.length ?? 0);
  const isStale = state === 'conflict' || state === 'recreated';
  const maySave = canWrite && state === 'dirty' && bytes !== null && bytes <= LIMIT_BYTES;
  const mayReview = maySave && step === 'edit';
  const maySend = maySave && step === 'review' && guard.isReady;
  const language = isLarge && !isFormatted ? null : languageOf(opened.format);
  const caret = useRef<Caret | null>(null);
  const area = {
    text: shown,
    lineBreak: isFormatted ? ('\n' as const) : lineBreakOf(draft.baseText),
    isReadOnly: !canWrite && state === 'clean',
    label: nt('editor.label'),
    caret,
    onChange: type,
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing || event.defaultPrevented) return;
    const ctrl = event.ctrlKey || event.metaKey;
    if (ctrl && (event.key === 'Enter' || event.key.toLowerCase() === 's')) {
      event.preventDefault();
      if (mayReview) setStep('review');
      // A key that is held down must not skip the review that it has just opened.
      else if (event.key === 'Enter' && maySend && !event.repeat) void send(guard.guard);
    } else if (event.key === 'Escape') {
      event.preventDefault();
      if (step === 'review') setStep('edit');
      else document.getElementById('tree')?.focus();
    }
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles keys of the whole editor, including its buttons.
    <div className={css.editor} onKeyDown={onKeyDown}>
      {fault !== null ? <FaultNote fault={fault} /> : null}
      {fault?.code === 'NOAUTH' ? (
        <div>
          <AuthButton acl={node.acl} />
        </div>
      ) : null}
      {isStale ? (
        <Conflict
          {...{ draft, node, formats }}
          theirs={text}
          isRecreated={state === 'recreated'}
          onDiscard={discard}
          onKeep={keepMine}
        />
      ) : null}
      {step === 'edit' ? (
        // A text area needs long to lay out a large text.
        <Part fallback={isLarge && isFormatted ? <div className={css.code} /> : <PlainArea {...area} />}>
          <CodeArea
            key={String(isFormatted)}
            {...area}
            language={language}
            folds={isFormatted}
            hint={nt('node.empty')}
          />
        </Part>
      ) : (
        <Review
          {...{ draft, language, guard, formats }}
          path={node.path}
          bytes={{ before: node.stat.dataLength, after: bytes }}
        />
      )}
      <Notes
        encoded={encoded}
        isPlain={isLarge && !isFormatted}
        isInvalid={formats && !isFormatted && !isJson(shown)}
      />
      <Actions {...{ editing, opened, guard, canWrite, isFormatted, mayReview, maySend }} />
    </div>
  );
}

interface NotesProps {
  /** Null if the text has not been encoded yet. */
  readonly encoded: ReturnType<typeof encodeText> | null;
  readonly isPlain: boolean;
  readonly isInvalid: boolean;
}

function Notes({ encoded, isPlain, isInvalid }: NotesProps) {
  const nt = useNodeTexts();
  const vt = useValueTexts();
  const bytes = encoded?.length ?? 0;
  return (
    <>
      {isInvalid || isPlain ? <p className="label">{vt(isPlain ? 'large' : 'notJson')}</p> : null}
      {typeof encoded === 'string' ? (
        <p className={css.warn}>{vt('unwritable', { name: vt(`name.${encoded}`) })}</p>
      ) : bytes > NEAR_BYTES ? (
        <p className={css.warn}>{nt(bytes > LIMIT_BYTES ? 'editor.tooLarge' : 'editor.near')}</p>
      ) : null}
    </>
  );
}

interface ActionsProps {
  readonly editing: ReturnType<typeof useDraft>;
  readonly opened: Opened;
  readonly guard: GuardDraft;
  readonly canWrite: boolean;
  readonly isFormatted: boolean;
  readonly mayReview: boolean;
  readonly maySend: boolean;
}

function Actions({ editing, opened, guard, canWrite, isFormatted, mayReview, maySend }: ActionsProps) {
  const nt = useNodeTexts();
  const vt = useValueTexts();
  const { draft, state, step, setStep, send, type, discard } = editing;
  const { block, hold } = guard;
  const isStale = state === 'conflict' || state === 'recreated';
  const steps = opened.steps
    .toReversed()
    .map((each) => vt(`name.${each}`))
    .join(' → ');
  const effect = [steps === '' ? '' : vt('reverse', { steps }), isFormatted ? vt('layoutKept') : '']
    .join(' ')
    .trim();
  const mayFormat = opened.format === 'json' && !isFormatted && canWrite && !isStale;
  return (
    <div className={css.actions}>
      <span className={`label ${css.state}`}>
        <span data-testid="editor-state" data-state={step === 'edit' ? state : step}>
          {step === 'saving'
            ? nt('editor.saving')
            : state === 'clean'
              ? nt(hold !== null ? 'editor.locked' : canWrite ? 'editor.keys' : 'editor.readOnly')
              : nt('editor.dirty')}
        </span>
        {state === 'dirty' && effect !== '' ? ` · ${effect}` : ''}
      </span>
      {step === 'edit' ? (
        <>
          {mayFormat ? <LayOut text={draft.text} onDone={type} /> : null}
          {state === 'dirty' ? <Button onClick={discard}>{nt('editor.discard')}</Button> : null}
          {hold === null ? (
            <Button look="primary" block={block} disabled={!mayReview} onClick={() => setStep('review')}>
              {nt('editor.review')}
            </Button>
          ) : (
            <Button onClick={() => hold(() => undefined)}>{nt('editor.unlock')}</Button>
          )}
        </>
      ) : (
        <Sending isBusy={step === 'saving'} {...{ maySend, guard, send }} onBack={() => setStep('edit')} />
      )}
    </div>
  );
}

interface SendingProps {
  readonly isBusy: boolean;
  readonly maySend: boolean;
  readonly guard: GuardDraft;
  readonly send: (guard: GuardDraft['guard']) => Promise<void>;
  readonly onBack: () => void;
}

function Sending({ isBusy, maySend, guard, send, onBack }: SendingProps) {
  const nt = useNodeTexts();
  return (
    <>
      <Button disabled={isBusy} onClick={onBack}>
        {nt('editor.back')}
      </Button>
      <Button look="primary" autoFocus disabled={!maySend} onClick={() => void send(guard.guard)}>
        {nt('editor.send')}
      </Button>
    </>
  );
}

/** Button that pretty-prints the JSON in the editor. The result is treated like any other edit. */
function LayOut({ text, onDone }: { readonly text: string; readonly onDone: (text: string) => void }) {
  const vt = useValueTexts();
  const laidOut = useMemo(() => layOutJson(text), [text]);
  if (laidOut === null || laidOut === text) return null;
  return <Button onClick={() => onDone(laidOut)}>{vt('format')}</Button>;
}
