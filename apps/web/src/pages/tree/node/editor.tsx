import { WRITE_BYTES_MAX } from '@vivarium/contract';
import {
  isJson,
  languageOf,
  layOutJson,
  layOutXml,
  lineBreakOf,
  type Problem,
  placeIn,
} from '@vivarium/values';
import { type KeyboardEvent, useEffect, useLayoutEffect, useMemo, useReducer, useRef, useState } from 'react';
import { useUnlockPrompt } from '../../../shared/guard/unlock-step.ts';
import { useWriteDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { isFocusLost } from '../../../shared/ui/keyboard/keep-focus.ts';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { useNodeTexts } from '../en.ts';
import { ConflictView } from '../save/conflict-view.tsx';
import { useWaitingChange } from '../save/waiting-saves.ts';
import { isSaveKey } from '../sheet/cell-input.tsx';
import { CodeArea } from './code/lazy-code-area.ts';
import { continuedDrafts, openEditor } from './draft.ts';
import css from './node.module.css';
import { type Caret, PlainArea, type Point } from './plain-area.tsx';
import { type DraftSource, useDraft } from './use-draft.ts';
import { useFormatted } from './use-formatted.ts';
import { useValueTexts } from './value/en.ts';
import { dataBytesMax } from './value/files.tsx';
import { ProblemNote } from './value/problem-note.tsx';
import { Integer } from './value/read-only.tsx';

/** Maximum length of a text that gets syntax highlighting, unless it is formatted JSON. */
const COLOURED_MAX = 262_144;

export interface EditorProps extends DraftSource {
  /** Whether JSON is shown formatted. */
  readonly formats: boolean;
  readonly canWrite: boolean;
  /** Called on Esc, unless that closes the search. */
  readonly onLeave: () => void;
  /** A text to reveal and mark. */
  readonly find?: string | undefined;
}

/** Returns the state of the editor, and what can be done in it. */
function useEditing(props: EditorProps) {
  const { node, opened, formats } = props;
  const editing = useDraft(props);
  const { draft, encoded } = editing;
  const isChecked = opened.isDetected && draft.text === props.text;
  const { shown, isFormatted, type } = useFormatted(draft.text, formats, editing.type, isChecked);
  const bytes = encoded instanceof Uint8Array ? encoded : null;
  const model = draft.text.includes('\n') ? draft.text : draft.baseText;
  const lineBreak = useMemo(() => (isFormatted ? '\n' : lineBreakOf(model)), [isFormatted, model]);
  const caret = useRef<Caret | Point | null>(continuedDrafts.get(draft) ?? null);
  useEffect(() => void continuedDrafts.delete(draft), [draft]);
  const [focusings, focus] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    // The button that was pressed is gone, and has left the focus nowhere.
    if (focusings > 0 && isFocusLost()) document.getElementById('editor')?.focus();
  }, [focusings]);
  const focusAt = (at: Caret | Point): void => {
    caret.current = at;
    focus();
  };
  const show = (at: number): void => {
    // The editor counts a line break as one character.
    const anchor = at - (lineBreak.length - 1) * (placeIn(shown, at).line - 1);
    focusAt({ anchor, head: anchor });
  };
  useLayoutEffect(() => {
    const flush = (): void => editing.typing.flush.current?.();
    const canType = props.canWrite && opened.format !== 'hex';
    openEditor.set({
      path: node.path,
      node,
      flush,
      shown,
      moveCaret: show,
      focusAt,
      type: canType ? type : null,
    });
    return () => openEditor.set(null);
  });
  return {
    ...editing,
    ...{ shown, isFormatted, type, bytes, lineBreak, caret, focus, show },
    storeFormatted: () => editing.type(shown),
  };
}

type EditorModel = ReturnType<typeof useEditing>;

/**
 * Editor for a znode's data. A save is conditional on the version that the user saw. If the node changes during
 * editing, the editor reports a conflict and keeps the typed text.
 */
export function Editor(props: EditorProps) {
  const { opened, canWrite } = props;
  const t = useNodeTexts();
  const editing = useEditing(props);
  const { state, shown, isFormatted, lineBreak, caret } = editing;
  const [beganClean] = useState(state === 'clean');
  const { format } = opened;
  const isHex = format === 'hex';
  const isLarge = shown.length > COLOURED_MAX;
  const isReadOnly = !canWrite && state === 'clean';
  const area = {
    text: shown,
    lineBreak,
    isReadOnly,
    label: t('editor.label'),
    caret,
    onChange: editing.type,
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (event.nativeEvent.isComposing || event.nativeEvent.defaultPrevented) return;
    // The Save bar handles the key, and needs the latest text.
    if (isSaveKey(event)) editing.typing.flush.current?.();
    else if (event.key === 'Escape') {
      event.preventDefault();
      props.onLeave();
      tabOnBehind(event.currentTarget);
    }
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles keys of the whole editor, including its buttons.
    <div className={css.editor} onKeyDown={onKeyDown} data-editor data-testid={isHex ? 'hex' : undefined}>
      {/* A text area needs long to lay out a large text. */}
      <LazyBoundary
        fallback={
          isLarge && (isFormatted || isHex || area.text.length > WRITE_BYTES_MAX) ? (
            <div className={css.code} />
          ) : (
            <PlainArea {...area} />
          )
        }
      >
        <CodeArea
          key={String(isFormatted)}
          {...area}
          typing={editing.typing}
          language={isHex ? 'hex' : isLarge && !isFormatted ? null : languageOf(format)}
          folds={isFormatted}
          find={beganClean ? props.find : undefined}
          hint={t('node.empty')}
        />
      </LazyBoundary>
      <Notes {...{ editing, props }} isPlain={isLarge && !isFormatted && !isHex} />
      <Footer {...{ editing, props }} />
    </div>
  );
}

/** If the key after Esc is Tab, moves the focus to Merge or Save, or else to what follows its text. */
function tabOnBehind(editor: HTMLElement): void {
  const left = document.activeElement;
  const onKey = (event: globalThis.KeyboardEvent): void => {
    if (event.key !== 'Tab' || document.activeElement !== left) return;
    const main = document.querySelector<HTMLElement>('[data-editor] [data-main], #save-all:enabled');
    if (main !== null) event.preventDefault();
    (main ?? editor.querySelector<HTMLElement>('[data-state]'))?.focus();
  };
  addEventListener('keydown', onKey, { capture: true, once: true });
}

interface PartProps {
  readonly editing: EditorModel;
  readonly props: EditorProps;
}

function Notes({
  editing,
  props: { node, opened, formats },
  isPlain,
}: PartProps & { readonly isPlain: boolean }) {
  const t = useNodeTexts();
  const tValue = useValueTexts();
  const { encoded, bytes, shown, isFormatted, show } = editing;
  const isInvalid = useMemo(() => formats && !isFormatted && !isJson(shown), [formats, isFormatted, shown]);
  const [size, limit] = [
    bytes?.length ?? (encoded === null ? node.stat.dataLength : 0),
    dataBytesMax(node.path),
  ];
  const isBytes = opened.format === 'hex' && opened.steps.length === 0;
  const integer = isBytes ? (encoded === null ? opened.content : bytes) : null;
  // The offset is one of the stored text, which lacks the formatting.
  const placed = (problem: Problem): Problem =>
    isFormatted ? { ...problem, at: shown.indexOf(problem.detail) } : problem;
  return (
    <>
      {integer === null ? null : <Integer bytes={integer} />}
      {isInvalid || isPlain ? <p className="label">{tValue(isPlain ? 'large' : 'notJson')}</p> : null}
      {encoded !== null && 'cause' in encoded ? (
        <ProblemNote problem={placed(encoded)} text={shown} format={opened.format} onShow={show} />
      ) : size > 0.9 * WRITE_BYTES_MAX ? (
        <p className="caution">{t(size > limit ? 'editor.tooLarge' : 'editor.near')}</p>
      ) : null}
    </>
  );
}

/** The line below the text: a conflict, or else how the text will be stored and the commands that format it. */
function Footer({ editing, props: { node, text, opened, canWrite } }: PartProps) {
  const t = useNodeTexts();
  const tValue = useValueTexts();
  const { draft, state, type, isFormatted } = editing;
  const disabledReason = useWriteDisabledReason('edit', node.path);
  const hold = useUnlockPrompt('edit', node.path);
  const readOnlyKey = useWaitingChange(node.path) === undefined ? 'editor.readOnly' : 'editor.waiting';
  if (state === 'conflict' || state === 'recreated') {
    const conflict = { text, czxid: node.stat.czxid, version: node.stat.version };
    // On a touch screen, the focus would open the keyboard.
    const onResolved = (): void => void (matchMedia('(pointer: coarse)').matches || editing.focus());
    return (
      <div className={css.pinned}>
        <div className={css.state} role="alert" data-testid="editor-state" data-state={state} tabIndex={-1}>
          <ConflictView path={node.path} {...{ draft, conflict, onResolved }} canCompare />
        </div>
      </div>
    );
  }
  const steps = opened.steps
    .toReversed()
    .map((each) => tValue(`name.${each}`))
    .join(' → ');
  const effect = [
    steps === '' ? '' : tValue('reverse', { steps }),
    isFormatted && editing.shown !== draft.text ? tValue('layoutKept') : '',
  ]
    .join(' ')
    .trim();
  const { format } = opened;
  const mayFormat = (format === 'json' || format === 'xml') && !isFormatted && canWrite;
  return (
    <div className={`row ${css.actions} ${css.pinned}`}>
      <span
        className={`label ${css.state}`}
        data-testid="editor-state"
        data-state={state}
        title={disabledReason ?? undefined}
        tabIndex={-1}
      >
        {!canWrite && t(hold !== null ? 'editor.locked' : readOnlyKey)}
        {canWrite &&
          (state === 'clean' || effect === '' ? (
            <span className={css.keys}>{t('editor.keys')}</span>
          ) : (
            effect
          ))}
      </span>
      {mayFormat ? <LayOut format={format} text={draft.text} onDone={type} /> : null}
      {isFormatted && canWrite && state === 'clean' && editing.shown !== draft.text ? (
        <Button variant="quiet" onClick={editing.storeFormatted}>
          {tValue('storeFormatted')}
        </Button>
      ) : null}
      {hold === null ? null : <Button onClick={() => hold(() => undefined)}>{t('editor.unlock')}</Button>}
    </div>
  );
}

interface LayOutProps {
  readonly format: 'json' | 'xml';
  readonly text: string;
  readonly onDone: (text: string) => void;
}

/** Button that indents the text in the editor. The result is treated like any other edit. */
function LayOut({ format, text, onDone }: LayOutProps) {
  const t = useValueTexts();
  const laidOut = useMemo(() => (format === 'xml' ? layOutXml(text) : layOutJson(text)), [format, text]);
  if (laidOut === null || laidOut === text) return null;
  return <Button onClick={() => onDone(laidOut)}>{t('format', { name: t(`name.${format}`) })}</Button>;
}
