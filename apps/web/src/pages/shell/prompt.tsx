import type { ShellCompletions } from '@vivarium/contract';
import { CornerDownLeft } from 'lucide-react';
import { type KeyboardEvent, type RefObject, useEffect, useId, useState } from 'react';
import { fetchCompletions } from '../../shared/api/shell.ts';
import { useStore } from '../../shared/store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { commandsOf, mayWrite } from './commands-of.ts';
import { useShellTexts } from './en.ts';
import { moveInHistory } from './line-history.ts';
import css from './shell.module.css';
import { confirmLastReview, runLines, setHistory, shell } from './shell-store.ts';
import { typedText } from './typed-text.ts';

/** Maximum height of the field, in lines. */
const ROWS_MAX = 8;

interface Offer extends ShellCompletions {
  /** Index of the completion that the field shows; null while it shows only the common prefix of all completions. */
  readonly chosen: number | null;
}

export interface PromptProps {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly onClear: () => void;
  /** Called when the prompt's height changes, as when the completion list opens. This resizes the output area. */
  readonly onResize: () => void;
}

/** The shell's input field, one command per line. Tab completes, the arrow keys recall earlier lines, Enter runs. */
export function Prompt({ field, onClear, onResize }: PromptProps) {
  const t = useShellTexts();
  const list = useId();
  const history = useStore(shell, (state) => state.history);
  const line = useStore(typedText, (state) => state);
  const [offer, setOffer] = useState<Offer | null>(null);
  /** Whether the user pressed Escape. If so, Tab moves the focus instead of completing. */
  const [lets, setLets] = useState(false);
  /** True while the user is asked to confirm several commands, at least one of which may write. Enter confirms. */
  const [isRequested, setRequested] = useState(false);
  const commands = commandsOf(line);

  const hasOffer = offer !== null;
  const rows = Math.min(ROWS_MAX, line.split('\n').length);
  // biome-ignore lint/correctness/useExhaustiveDependencies: these change the height.
  useEffect(onResize, [onResize, hasOffer, rows, isRequested]);

  const show = (text: string) => {
    typedText.set(text);
    setLets(false);
    setRequested(false);
  };
  const run = () => {
    if (commands.length > 1 && commands.some(mayWrite) && !isRequested) {
      setRequested(true);
      return;
    }
    runLines(commands, isRequested ? { reviewed: true } : undefined);
    show('');
    setOffer(null);
  };
  const complete = async (before: string, after: string) => {
    try {
      const completions = await fetchCompletions({ session: shell.get().session, text: before });
      if (field.current?.value !== before + after) return;
      const [only] = completions.words;
      const word = completions.words.length === 1 ? only : completions.common;
      if (word !== undefined && completions.words.length > 0) {
        const head = before.slice(0, completions.start);
        const isWhole = completions.words.length === 1 && !word.startsWith('/');
        show(`${head}${word}${isWhole ? ' ' : ''}${after}`);
      }
      setOffer(completions.words.length === 1 ? null : { ...completions, chosen: null });
    } catch {
      setOffer(null);
    }
  };
  const choose = (at: number) => {
    if (offer === null) return;
    const index = (at + offer.words.length) % offer.words.length;
    show(line.slice(0, offer.start) + (offer.words[index] ?? ''));
    setOffer({ ...offer, chosen: index });
  };
  const onTab = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    if (lets || line === '' || (event.shiftKey && offer === null)) return;
    event.preventDefault();
    if (offer !== null && offer.words.length > 1) {
      const now = offer.chosen ?? (event.shiftKey ? 0 : -1);
      choose(now + (event.shiftKey ? -1 : 1));
      return;
    }
    const at = event.currentTarget.selectionStart ?? line.length;
    void complete(line.slice(0, at), line.slice(at));
  };
  const onArrow = (by: 1 | -1) => {
    const [next, text] = moveInHistory(history, by, line);
    setHistory(next);
    show(text);
    setOffer(null);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Tab') onTab(event);
    else if (event.key === 'Escape') {
      setOffer(null);
      setLets(true);
    } else if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      // A held key must not confirm the question that its first press raised.
      if (event.repeat) return;
      if (line === '') confirmLastReview();
      else run();
    } else if ((event.key === 'ArrowUp' || event.key === 'ArrowDown') && !line.includes('\n')) {
      event.preventDefault();
      onArrow(event.key === 'ArrowUp' ? 1 : -1);
    } else if (event.key === 'l' && event.ctrlKey) {
      event.preventDefault();
      onClear();
    }
  };
  return (
    <Form className={css.form} onSubmit={() => run()}>
      {offer === null ? null : <Offers id={list} offer={offer} onChoose={choose} />}
      <div className={css.line}>
        <span className={`mono ${css.mark}`} aria-hidden="true">
          &gt;
        </span>
        <textarea
          ref={field}
          rows={rows}
          className={`mono ${css.field}`}
          value={line}
          onChange={(event) => {
            show(event.target.value);
            setOffer(null);
          }}
          onKeyDown={onKeyDown}
          aria-label={t('line')}
          aria-controls={offer === null || offer.words.length === 0 ? undefined : list}
          aria-autocomplete="list"
          aria-activedescendant={
            offer === null || offer.chosen === null ? undefined : `${list}-${offer.chosen}`
          }
          placeholder={t('prompt')}
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="go"
          // biome-ignore lint/a11y/noAutofocus: this field is the main content of the page.
          autoFocus
        />
        <Button type="submit" variant="primary" disabled={commands.length === 0}>
          <CornerDownLeft size={14} />
          {t(isRequested ? 'runAll' : 'run', { n: commands.length })}
        </Button>
      </div>
      {commands.length > 1 ? (
        <p
          role="status"
          className={isRequested ? `${css.note} ${css.ask}` : `label ${css.note}`}
          data-testid="block"
        >
          {isRequested
            ? t('block.ask', { n: commands.length, writes: commands.filter(mayWrite).length })
            : t('block', { n: commands.length })}
        </p>
      ) : (
        <p className={`label ${css.note} ${css.keys}`}>{t('keys')}</p>
      )}
    </Form>
  );
}

interface OffersProps {
  readonly id: string;
  readonly offer: Offer;
  readonly onChoose: (index: number) => void;
}

function Offers({ id, offer, onChoose }: OffersProps) {
  const t = useShellTexts();
  if (offer.words.length === 0) {
    return (
      <p role="status" className={`label ${css.note}`}>
        {t('noCompletion')}
      </p>
    );
  }
  const hidden = offer.total - offer.words.length;
  return (
    <>
      <div role="listbox" id={id} aria-label={t('completions')} className={css.offers}>
        {offer.words.map((word, index) => (
          // biome-ignore lint/a11y/useFocusableInteractive lint/a11y/useKeyWithClickEvents: the field keeps the focus and handles Tab.
          <div
            key={word}
            id={`${id}-${index}`}
            role="option"
            aria-selected={index === offer.chosen}
            className={`mono ${css.offer}`}
            onClick={() => onChoose(index)}
          >
            {word}
          </div>
        ))}
      </div>
      {hidden === 0 ? null : <p className={`label ${css.note}`}>{t('more', { n: hidden })}</p>}
    </>
  );
}
