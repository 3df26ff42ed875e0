import { Eraser } from 'lucide-react';
import { type RefObject, useCallback, useEffect, useRef } from 'react';
import { fetchShellEvents } from '../../shared/api/shell.ts';
import { useStore } from '../../shared/store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { isTyping } from '../../shared/ui/keyboard/is-typing.ts';
import { typeInto } from '../../shared/ui/keyboard/type-into.ts';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import { useShellTexts } from './en.ts';
import { addToHistory } from './line-history.ts';
import { Prompt } from './prompt.tsx';
import css from './shell.module.css';
import { addEvents, clearEntries, runLines, setHistory, shell } from './shell-store.ts';
import { EntryView } from './transcript.tsx';

/** Pause before a failed request is repeated, ms. */
const AGAIN_MS = 5_000;

/** A shell with the commands of zkCli.sh. Paths in its output are links, and errors are explained. */
export function ShellPage() {
  const t = useShellTexts();
  usePageTitle(t('title'));
  const entries = useStore(shell, (state) => state.entries);
  const end = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  useWatchEvents();
  useKeysForField(field);
  const follow = useCallback(() => {
    end.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls after every change of the entries.
  useEffect(follow, [entries]);
  const clear = () => {
    clearEntries();
    showToast(t('cleared'));
    field.current?.focus();
  };
  const write = (line: string) => {
    if (field.current === null) return;
    // Save the input to the history before overwriting it, so that the Up key restores it.
    if (field.current.value.trim() !== '') setHistory(addToHistory(shell.get().history, field.current.value));
    typeInto(field.current, line);
    field.current.focus();
  };
  return (
    <>
      <Heading
        tools={
          <Button variant="quiet" onClick={clear} title="Ctrl+L">
            <Eraser size={14} />
            {t('clear')}
          </Button>
        }
      >
        {t('title')}
      </Heading>
      <div className="page">
        <Pane title={t('title')} head={null}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
          <div role="log" aria-label={t('log')} className={css.log} tabIndex={0}>
            {entries.length > 0 ? null : (
              <p className="soft">
                {t('caption')}
                <br />
                {t('empty')}{' '}
                <button type="button" className={`mono ${css.command}`} onClick={() => runLines(['help'])}>
                  help
                </button>
              </p>
            )}
            {entries.map((entry) => (
              <EntryView key={entry.id} entry={entry} onWrite={write} />
            ))}
            <div ref={end} />
          </div>
          <Prompt field={field} onClear={clear} onResize={follow} />
        </Pane>
      </div>
    </>
  );
}

/** Redirects typing and pasting anywhere on the page to the shell's input field. */
function useKeysForField(field: RefObject<HTMLTextAreaElement | null>): void {
  useEffect(() => {
    const toField = (event: KeyboardEvent | ClipboardEvent) => {
      if (isTyping(event.target)) return;
      if (event instanceof KeyboardEvent) {
        const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey && !event.isComposing;
        // Do not send Space to the input field: it must still press the focused button or scroll the page.
        if (!isPlain || event.key.length !== 1 || event.key === ' ') return;
        // The browser types the key into the newly focused field. Stop the event from triggering a page shortcut.
        event.stopPropagation();
        field.current?.focus();
        return;
      }
      const text = event.clipboardData?.getData('text/plain') ?? '';
      if (field.current === null || text === '') return;
      event.preventDefault();
      field.current.focus();
      typeInto(field.current, field.current.value + text);
    };
    addEventListener('keydown', toField, true);
    addEventListener('paste', toField, true);
    return () => {
      removeEventListener('keydown', toField, true);
      removeEventListener('paste', toField, true);
    };
  }, [field]);
}

/** Fetches watch notifications while the shell has watches and the page is visible. */
function useWatchEvents(): void {
  const session = useStore(shell, (state) => state.session);
  const watches = useStore(
    shell,
    (state) => state.entries.findLast((each) => each.result !== null)?.result?.watches === true,
  );
  useEffect(() => {
    if (session === null || !watches) return;
    let isOver = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async (): Promise<void> => {
      let waitMs = 0;
      try {
        const { lines } = await fetchShellEvents(session);
        addEvents(lines);
      } catch {
        waitMs = AGAIN_MS;
      }
      if (!isOver) timer = setTimeout(() => void ask(), waitMs);
    };
    void ask();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [session, watches]);
}
