import type { NodeView } from '@vivarium/contract';
import { type KeyboardEvent, lazy, useMemo, useRef } from 'react';
import { type GuardDraft, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { Button } from '../../../shared/ui/button.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { fetched } from '../../../shared/ui/fetched.ts';
import { Part } from '../../../shared/ui/part.tsx';
import type { View } from '../../../shared/url/tree-search.ts';
import { useNodeTexts } from '../en.ts';
import { AuthButton } from './auth-button.tsx';
import { lineBreakOf } from './code/line-breaks.ts';
import { Conflict } from './conflict.tsx';
import type { Charset } from './decode/charsets.ts';
import type { Language } from './decode/views.ts';
import { layOutJson } from './json-layout.ts';
import css from './node.module.css';
import { type Caret, PlainArea, untilLeft } from './plain-area.tsx';
import { Review } from './review.tsx';
import { useDraft } from './use-draft.ts';

const CodeArea = lazy(async () => {
  const { CodeArea } = await fetched(() => import('./code/code-area.tsx'));
  await untilLeft();
  return { default: CodeArea };
});

/** Default of jute.maxbuffer, which limits the whole request. */
const LIMIT_BYTES = 1_048_575;
const NEAR_BYTES = 0.9 * LIMIT_BYTES;
/** Maximum length of a text that gets syntax highlighting. */
const COLOURED_MAX = 262_144;

export interface EditorProps {
  readonly node: NodeView;
  readonly text: string;
  readonly view: View;
  readonly charset: Charset;
  readonly language: Language | null;
  readonly canWrite: boolean;
}

/**
 * Editor for a znode's data. A save is conditional on the version that the user saw. If the node changes during
 * editing, the editor reports a conflict and keeps the typed text.
 */
export function Editor({ node, text, view, charset, language, canWrite }: EditorProps) {
  const nt = useNodeTexts();
  const { draft, state, step, setStep, fault, send, type, discard, keepMine } = useDraft(
    node,
    text,
    view,
    charset,
  );
  const guard = useGuardDraft(node.path);
  const bytes = useMemo(() => charset.encode(draft.text)?.length ?? null, [charset, draft.text]);
  const isStale = state === 'conflict' || state === 'recreated';
  const isWritable = bytes !== null && bytes <= LIMIT_BYTES;
  const { block, hold } = guard;
  const mayReview = canWrite && state === 'dirty' && step === 'edit' && isWritable;
  const maySend = canWrite && state === 'dirty' && step === 'review' && guard.isReady;
  const isLarge = draft.text.length > COLOURED_MAX;
  const caret = useRef<Caret | null>(null);
  const area = {
    text: draft.text,
    lineBreak: lineBreakOf(draft.baseText),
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
          draft={draft}
          node={node}
          theirs={text}
          isRecreated={state === 'recreated'}
          onDiscard={discard}
          onKeep={keepMine}
        />
      ) : null}
      {step === 'edit' ? (
        <Part fallback={<PlainArea {...area} />}>
          <CodeArea {...area} language={isLarge ? null : language} hint={nt('node.empty')} />
        </Part>
      ) : (
        <Review draft={draft} path={node.path} language={isLarge ? null : language} guard={guard} />
      )}
      {isLarge ? <p className="label">{nt('view.large')}</p> : null}
      {bytes === null ? (
        <p className={css.warn}>{nt('editor.unwritable', { view: nt(`view.${view}`) })}</p>
      ) : bytes > LIMIT_BYTES ? (
        <p className={css.warn}>{nt('editor.tooLarge')}</p>
      ) : bytes > NEAR_BYTES ? (
        <p className={css.warn}>{nt('editor.near')}</p>
      ) : null}
      <div className={css.actions}>
        <span
          className={`label ${css.state}`}
          data-testid="editor-state"
          data-state={step === 'edit' ? state : step}
        >
          {step === 'saving'
            ? nt('editor.saving')
            : state === 'clean'
              ? nt(hold !== null ? 'editor.locked' : canWrite ? 'editor.keys' : 'editor.readOnly')
              : nt('editor.dirty')}
        </span>
        {step === 'edit' ? (
          <>
            {language === 'json' && canWrite && !isStale ? <LayOut text={draft.text} onDone={type} /> : null}
            {state !== 'clean' && !isStale ? <Button onClick={discard}>{nt('editor.discard')}</Button> : null}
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
  const nt = useNodeTexts();
  const laidOut = useMemo(() => layOutJson(text), [text]);
  if (laidOut === null || laidOut === text) return null;
  return <Button onClick={() => onDone(laidOut)}>{nt('format')}</Button>;
}
