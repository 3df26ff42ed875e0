import { history, historyField } from '@codemirror/commands';
import { bracketMatching, indentUnit } from '@codemirror/language';
import { highlightSelectionMatches, openSearchPanel, search } from '@codemirror/search';
import { Annotation, Compartment, EditorState, type Extension, Text } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  highlightTrailingWhitespace,
  keymap,
  lineNumbers,
  placeholder,
} from '@codemirror/view';
import { findNestedKey, type Language } from '@vivarium/values';
import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { indentUnitOf } from '../indent.ts';
import css from '../node.module.css';
import type { Caret, Point } from '../plain-area.tsx';
import { useValueTexts } from '../value/en.ts';
import { editorCommands } from './commands.ts';
import { hexMargins } from './hex-margins.ts';
import { jsonFolding, toggleFolds } from './json-folding.ts';
import { KEY_BINDINGS, tabThrough } from './key-bindings.ts';
import { grammarOf, jsonByLine, jsonGrammar } from './languages.ts';
import { codeTheme } from './theme.ts';

/** Longest text that is passed on at every key. Joining, patching and storing 1 MB would delay each key by 150 ms. */
const EAGER_MAX = 65_536;
/** Pause in typing after which a longer text is passed on. */
const PAUSE_MS = 2_000;
/** Pause that starts a new undo step. The first key loads the Save bar, which can take longer than the default. */
const UNDO_GROUP_MS = 3_000;
/** Shows invisible characters as the review does. Many fonts lack the default symbols. */
const SPECIAL_CHARS = highlightSpecialChars({
  render: (code) =>
    Object.assign(document.createElement('span'), {
      className: 'cm-specialChar',
      textContent: `\\u{${code.toString(16)}}`,
    }),
});
const NO_GRAMMAR: Extension = [];
const grammar = new Compartment();
const readOnly = new Compartment();

/** Texts of CodeMirror's search panel. */
const PHRASES = [
  'Find',
  'Replace',
  'next',
  'previous',
  'all',
  'match case',
  'regexp',
  'by word',
  'replace',
  'replace all',
  'close',
] as const;

/** The link to keys that the editor has not yet passed to `onChange`. */
interface PendingInput {
  /** Passes them on at once; null if there are none. */
  readonly flush: RefObject<(() => void) | null>;
  /** Called at the first such key. */
  readonly onStart: () => void;
}

export interface CodeAreaProps {
  readonly text: string;
  /** Line separator used in the znode's text; see `lineBreakOf`. */
  readonly lineBreak: '\r\n' | '\n';
  /** Null for no syntax highlighting. */
  readonly language: Language | 'hex' | null;
  readonly isReadOnly: boolean;
  /** Whether the text is formatted JSON, whose blocks can be folded. */
  readonly folds: boolean;
  readonly label: string;
  readonly hint: string;
  /** A position at which the editor takes the focus when it is next rendered, such as that of the area it replaces. */
  readonly caret: RefObject<Caret | Point | null>;
  /** A text whose first match is revealed and selected, which marks the others too. */
  readonly find?: string | undefined;
  readonly typing?: PendingInput;
  readonly onChange: (text: string) => void;
}

/** A text editor that preserves every line break. */
export function CodeArea(props: CodeAreaProps) {
  const t = useValueTexts();
  const { folds, find: wanted } = props;
  const { host, view } = useEditor(props, () => [
    folds ? jsonFolding((n) => t('entries', { n })) : [],
    EditorState.phrases.of(Object.fromEntries(PHRASES.map((each) => [each, t(`search.${each}`)]))),
  ]);
  useFindKey(view);
  useEffect(() => {
    if (!wanted || view.current === null) return;
    // Formatted JSON has a blank after each colon. Of a pattern, the longest literal part is marked.
    const forms = [
      wanted,
      wanted.replaceAll('":', '": '),
      ...wanted.split(/[*?]/).sort((a, b) => b.length - a.length),
    ];
    const text = view.current.state.doc.toString().toLowerCase();
    const match = forms.find((form) => text.includes(form.toLowerCase())) ?? '';
    const index = match === '' ? (findNestedKey(text, wanted) ?? 0) : text.indexOf(match.toLowerCase());
    const anchor = Math.min(index, view.current.state.doc.length - match.length);
    view.current.dispatch({
      selection: { anchor, head: anchor + match.length },
      effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
    });
  }, [view, wanted]);
  const [findText, foldText] = [t('search.Find'), t('foldAll')];
  useEffect(() => {
    const find = {
      id: 'find',
      text: findText,
      keys: 'Ctrl+F',
      run: () => view.current && openSearchPanel(view.current),
    };
    const fold = { id: 'fold', text: foldText, run: () => view.current && toggleFolds(view.current) };
    editorCommands.set(folds ? [find, fold] : [find]);
    return () => editorCommands.set([]);
  }, [view, folds, findText, foldText]);
  return (
    <div className={css.code}>
      <div ref={host} />
    </div>
  );
}

/** An editor that is not in use. The next value gets it with a new state, which costs less than a new editor. */
let spareEditor: EditorView | undefined;

/** Lays an editor out ahead of the first value. The first one restyles the whole page, and looks for its fonts. */
export function prepareEditor(): void {
  if (spareEditor !== undefined) return;
  const text = '{\n  "a": ["b", 1]\n}';
  const sample = { text, lineBreak: '\n', language: 'json', isReadOnly: true, label: '', hint: '' } as const;
  spareEditor = new EditorView({ extensions: codeTheme(), parent: document.body });
  spareEditor.setState(createState(sample, createDocument(text, '\n'), [jsonFolding(String), jsonGrammar]));
  spareEditor.coordsAtPos(0);
  spareEditor.dom.remove();
}

const EDITING = [drawSelection(), bracketMatching(), highlightSelectionMatches(), search({ top: true })];

type StateOptions = Pick<CodeAreaProps, 'text' | 'lineBreak' | 'language' | 'isReadOnly' | 'label' | 'hint'>;

function createState(options: StateOptions, doc: Text, more: Extension): EditorState {
  const { text, lineBreak, isReadOnly, label, hint } = options;
  const isHex = options.language === 'hex';
  return EditorState.create({
    doc,
    extensions: [
      EditorState.lineSeparator.of(lineBreak),
      EditorView.clipboardInputFilter.of((pasted) => pasted.replace(/\r?\n/g, lineBreak)),
      isHex ? hexMargins : lineNumbers(),
      more,
      SPECIAL_CHARS,
      isHex ? [] : highlightTrailingWhitespace(),
      highlightActiveLine(),
      history({ newGroupDelay: UNDO_GROUP_MS }),
      EDITING,
      EditorView.lineWrapping,
      placeholder(hint),
      keymap.of(KEY_BINDINGS),
      tabThrough(),
      indentUnit.of(indentUnitOf(text)),
      EditorView.contentAttributes.of({ id: 'editor', 'aria-label': label, spellcheck: 'false' }),
      readOnly.of(EditorState.readOnly.of(isReadOnly)),
      codeTheme(),
    ],
  });
}

/** Takes Ctrl+F outside the editor too while a part of the text is not rendered, which the browser's search would miss. */
function useFindKey(view: RefObject<EditorView | null>): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const editor = view.current;
      const isFind = (event.ctrlKey || event.metaKey) && !event.altKey && event.key === 'f';
      if (!isFind || event.defaultPrevented || editor?.inView !== true) return;
      const rendered = editor.visibleRanges.reduce((sum, { from, to }) => sum + to - from, 0);
      if (rendered >= editor.state.doc.length || document.querySelector('dialog[open]') !== null) return;
      event.preventDefault();
      openSearchPanel(editor);
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [view]);
}

function useEditor(props: CodeAreaProps, translated: () => Extension) {
  const { text, lineBreak, language, isReadOnly, folds, label, hint, caret } = props;
  const isHex = language === 'hex';
  const jsonColours = folds && text.length > EAGER_MAX ? jsonByLine : jsonGrammar;
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const latest = useRef(props);
  latest.current = props;
  /** The last text that the editor received or passed on. */
  const lastText = useRef(text);
  const received = useRef(text);
  // Use a layout effect, so that no key is lost when this editor replaces the plain one.
  // biome-ignore lint/correctness/useExhaustiveDependencies: changes of `isReadOnly` are dispatched below.
  useLayoutEffect(() => {
    lastText.current = latest.current.text;
    const { extension, flush } = passingOn(latest, lastText);
    const doc = createDocument(lastText.current, lineBreak);
    const colours = language === 'json' ? jsonColours : NO_GRAMMAR;
    const more = [translated(), storedHistory(caret, doc), grammar.of(colours), extension];
    const state = createState(latest.current, doc, more);
    spareEditor?.setState(state);
    const editor = spareEditor ?? new EditorView({ state });
    spareEditor = undefined;
    host.current?.append(editor.dom);
    let wasScrolled = false;
    editor.scrollDOM.onscroll = () => (wasScrolled = true);
    view.current = editor;
    return () => {
      view.current = null;
      flush();
      if (editor.hasFocus) caret.current = editor.state.selection.main;
      LEFT_STATES.set(caret, editor.state);
      // A new state resets neither pending input nor the scroll position that the editor restores on focus.
      if (editor.hasFocus || wasScrolled || spareEditor !== undefined) return editor.destroy();
      editor.dom.remove();
      spareEditor = editor;
    };
  }, [lineBreak, folds, isHex, label, hint, caret]);
  useLayoutEffect(() => {
    const editor = view.current;
    if (editor === null) return;
    if (received.current !== text && lastText.current !== text) {
      lastText.current = text;
      const changes = changeTo(editor.state.doc, createDocument(text, lineBreak));
      editor.dispatch({ changes, annotations: RECEIVED.of(true) });
    }
    received.current = text;
    if (caret.current !== null) takeOver(editor, caret.current);
    caret.current = null;
  });
  useEffect(() => {
    if (view.current?.state.readOnly === isReadOnly) return;
    view.current?.dispatch({ effects: readOnly.reconfigure(EditorState.readOnly.of(isReadOnly)) });
  }, [isReadOnly]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of line breaks needs a new editor.
  useEffect(() => {
    let isCurrent = true;
    const colour = (extension: Extension): void => {
      if (isCurrent && view.current !== null && grammar.get(view.current.state) !== extension)
        view.current.dispatch({ effects: grammar.reconfigure(extension) });
    };
    if (language === null || language === 'hex') colour(NO_GRAMMAR);
    else if (language === 'json') colour(jsonColours);
    else void grammarOf(language).then(colour);
    return () => {
      isCurrent = false;
    };
  }, [language, lineBreak, folds, jsonColours]);
  return { host, view };
}

/** The last state of each editor, by its caret. Rebuilding the editor must not end what can be undone. */
const LEFT_STATES = new WeakMap<RefObject<Caret | Point | null>, EditorState>();

function storedHistory(caret: RefObject<Caret | Point | null>, doc: Text): Extension {
  const left = LEFT_STATES.get(caret);
  return left?.doc.eq(doc) === true ? historyField.init(() => left.field(historyField)) : [];
}

/** Marks a change that came from the property `text`. */
const RECEIVED = Annotation.define<true>();

/** Passes typed text to `onChange`: a short one at once, a long one after a pause or when the editor loses the focus. */
function passingOn(latest: RefObject<CodeAreaProps>, lastText: RefObject<string>) {
  let typed: EditorState | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = (): void => {
    if (typed === null) return;
    const { typing, onChange } = latest.current;
    clearTimeout(timer);
    lastText.current = typed.sliceDoc();
    typed = null;
    if (typing !== undefined) typing.flush.current = null;
    onChange(lastText.current);
  };
  const listener = EditorView.updateListener.of(({ docChanged, transactions, state }) => {
    if (!docChanged || transactions.some((each) => each.annotation(RECEIVED))) return;
    const { typing } = latest.current;
    const isFirst = typed === null;
    typed = state;
    // Render synchronously, so that a shortcut such as Ctrl+S, pressed right after typing, sees the change.
    if (typing === undefined || state.doc.length <= EAGER_MAX) return flushSync(flush);
    clearTimeout(timer);
    timer = setTimeout(() => flushSync(flush), PAUSE_MS);
    typing.flush.current = flush;
    if (isFirst) flushSync(typing.onStart);
  });
  return { extension: [listener, EditorView.domEventObservers({ blur: flush })], flush };
}

/** Restores the caret and selection in a new text, which may be shorter than the old one. */
function takeOver(editor: EditorView, at: Caret | Point): void {
  const pointed = 'anchor' in at ? 0 : editor.posAtCoords(at, false);
  const { anchor, head } = 'anchor' in at ? at : { anchor: pointed, head: pointed };
  const most = editor.state.doc.length;
  const selection = { anchor: Math.min(anchor, most), head: Math.min(head, most) };
  editor.dispatch({ selection, scrollIntoView: true });
  editor.focus();
}

const createDocument = (text: string, lineBreak: string): Text => Text.of(text.split(lineBreak));

/** Returns the change that leaves the equal ends of two texts alone, so that folds and the scroll position stay. */
function changeTo(old: Text, next: Text) {
  const [a, b] = [old.toString(), next.toString()];
  const most = Math.min(a.length, b.length);
  let from = 0;
  while (from < most && a[from] === b[from]) from += 1;
  let tail = 0;
  while (from + tail < most && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail += 1;
  return { from, to: a.length - tail, insert: next.slice(from, b.length - tail) };
}
