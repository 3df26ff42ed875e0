import { history } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { highlightSelectionMatches, openSearchPanel, search } from '@codemirror/search';
import { Compartment, EditorState, type Text } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  placeholder,
} from '@codemirror/view';
import { FoldVertical, Search } from 'lucide-react';
import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import type { Language } from '../decode/formats.ts';
import css from '../node.module.css';
import type { Caret } from '../plain-area.tsx';
import { useValueTexts } from '../value/en.ts';
import value from '../value/value.module.css';
import { jsonFolding, toggleFolds } from './json-folding.ts';
import { KEY_BINDINGS } from './key-bindings.ts';
import { grammarOf } from './languages.ts';
import { codeLook } from './theme.ts';

export interface CodeAreaProps {
  readonly text: string;
  /** Line separator used in the znode's text; see `lineBreakOf`. */
  readonly lineBreak: '\r\n' | '\n';
  /** Null for no syntax highlighting. */
  readonly language: Language | null;
  readonly isReadOnly: boolean;
  /** Whether the text is formatted JSON, whose blocks can be folded. */
  readonly folds: boolean;
  readonly label: string;
  readonly hint: string;
  /** Caret position in the plain text area that this editor replaces; null if the text area was not focused. */
  readonly caret: RefObject<Caret | null>;
  readonly onChange: (text: string) => void;
}

/** A text editor that preserves every line break. */
export function CodeArea(props: CodeAreaProps) {
  const vt = useValueTexts();
  const { host, view } = useEditor(props, (n) => vt('entries', { n }));
  return (
    <div className={css.code}>
      {props.folds ? (
        <span className={value.tools}>
          <button type="button" onClick={() => view.current && openSearchPanel(view.current)}>
            <Search size={13} aria-hidden /> {vt('find')}
          </button>
          <button type="button" onClick={() => view.current && toggleFolds(view.current)}>
            <FoldVertical size={13} aria-hidden /> {vt('foldAll')}
          </button>
        </span>
      ) : null}
      <div ref={host} />
    </div>
  );
}

function useEditor(props: CodeAreaProps, counted: (entries: number) => string) {
  const { text, lineBreak, language, isReadOnly, folds, label, hint, caret, onChange } = props;
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const told = useRef(onChange);
  told.current = onChange;
  const first = useRef(text);
  first.current = text;
  const parts = useRef({ grammar: new Compartment(), readOnly: new Compartment() });
  // Use a layout effect, so that no key is lost when this editor replaces the plain one.
  // biome-ignore lint/correctness/useExhaustiveDependencies: changes of `isReadOnly` are dispatched below.
  useLayoutEffect(() => {
    const { grammar, readOnly } = parts.current;
    const editor = new EditorView({
      ...(host.current === null ? {} : { parent: host.current }),
      state: EditorState.create({
        doc: linesOf(first.current, lineBreak),
        extensions: [
          EditorState.lineSeparator.of(lineBreak),
          EditorView.clipboardInputFilter.of((pasted) => pasted.replace(/\r?\n/g, lineBreak)),
          lineNumbers(),
          folds ? jsonFolding(counted) : [],
          highlightSpecialChars(),
          highlightActiveLine(),
          history(),
          drawSelection(),
          bracketMatching(),
          highlightSelectionMatches(),
          search({ top: true }),
          EditorView.lineWrapping,
          placeholder(hint),
          keymap.of(KEY_BINDINGS),
          EditorView.contentAttributes.of({ id: 'editor', 'aria-label': label, spellcheck: 'false' }),
          grammar.of([]),
          readOnly.of(EditorState.readOnly.of(isReadOnly)),
          codeLook(),
          EditorView.updateListener.of((update) => {
            if (!update.docChanged) return;
            const typed = update.state.sliceDoc();
            // Render synchronously, so that a shortcut such as Ctrl+S, pressed right after typing, sees the new text.
            if (typed !== first.current) flushSync(() => told.current(typed));
          }),
        ],
      }),
    });
    view.current = editor;
    if (caret.current !== null) takeOver(editor, caret.current);
    caret.current = null;
    return () => {
      view.current = null;
      if (editor.hasFocus) caret.current = editor.state.selection.main;
      editor.destroy();
    };
  }, [lineBreak, folds, label, hint, caret]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null || editor.state.sliceDoc() === text) return;
    editor.dispatch({ changes: changeTo(editor.state.doc, linesOf(text, lineBreak)) });
  }, [text, lineBreak]);
  useEffect(() => {
    const { readOnly } = parts.current;
    view.current?.dispatch({ effects: readOnly.reconfigure(EditorState.readOnly.of(isReadOnly)) });
  }, [isReadOnly]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of line breaks needs a new editor.
  useEffect(() => {
    let isCurrent = true;
    const { grammar } = parts.current;
    const colour = async () => {
      const extension = language === null ? [] : await grammarOf(language);
      if (isCurrent) view.current?.dispatch({ effects: grammar.reconfigure(extension) });
    };
    void colour();
    return () => {
      isCurrent = false;
    };
  }, [language, lineBreak, folds]);
  return { host, view };
}

/** Restores the caret and selection in a new text, which may be shorter than the old one. */
function takeOver(editor: EditorView, { anchor, head }: Caret): void {
  const most = editor.state.doc.length;
  const selection = { anchor: Math.min(anchor, most), head: Math.min(head, most) };
  editor.dispatch({ selection, scrollIntoView: true });
  editor.focus();
}

function linesOf(text: string, lineBreak: string) {
  return EditorState.create({ extensions: EditorState.lineSeparator.of(lineBreak) }).toText(text);
}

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
