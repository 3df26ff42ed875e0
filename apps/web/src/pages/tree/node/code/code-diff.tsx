import { unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView, highlightSpecialChars, lineNumbers } from '@codemirror/view';
import { useEffect, useRef } from 'react';
import type { Language } from '../decode/formats.ts';
import css from '../node.module.css';
import { grammarOf } from './languages.ts';
import { codeLook } from './theme.ts';

export interface CodeDiffProps {
  readonly before: string;
  readonly after: string;
  readonly language: Language | null;
  readonly label: string;
  /** Label of a collapsed run of unchanged lines; `$` is replaced by the number of lines. */
  readonly folded: string;
}

/** Shows a unified diff of two texts. Changed characters are highlighted, and unchanged parts are folded. */
export function CodeDiff({ before, after, language, label, folded }: CodeDiffProps) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let view: EditorView | null = null;
    let isCurrent = true;
    const draw = async () => {
      const grammar = language === null ? [] : await grammarOf(language);
      if (!isCurrent || host.current === null) return;
      view = new EditorView({
        parent: host.current,
        state: EditorState.create({
          doc: after,
          extensions: [
            EditorState.phrases.of({ '$ unchanged lines': folded }),
            EditorState.readOnly.of(true),
            EditorView.editable.of(false),
            // Read-only text needs a tab index to be scrollable by keyboard.
            EditorView.contentAttributes.of({ tabindex: '0', 'aria-label': label }),
            EditorView.lineWrapping,
            lineNumbers(),
            highlightSpecialChars(),
            unifiedMergeView({
              original: before,
              mergeControls: false,
              // With the default limit, everything between two distant edits of a large text would count as changed.
              diffConfig: { scanLimit: 1_000_000, timeout: 1_000 },
              highlightChanges: true,
              collapseUnchanged: { margin: 3, minSize: 6 },
            }),
            grammar,
            codeLook(),
          ],
        }),
      });
    };
    void draw();
    return () => {
      isCurrent = false;
      view?.destroy();
    };
  }, [before, after, language, label, folded]);
  return <div ref={host} className={css.code} data-testid="code-diff" />;
}
