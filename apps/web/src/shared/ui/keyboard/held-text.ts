// A user can type before the field is there: a dialog's code, a preview or a znode's value may still be loading. A hold
// takes those keys in a text area of its own. Editing, pasting and input methods therefore work as in any field, and no
// key acts as a shortcut. React does not own that text area, so no render can replace it.
//
// The text then goes to the position that the user has chosen. If there is none, it is shown for copying.

import { currentTranslate } from '../../i18n/language.ts';
import { copyText } from '../output/copy.ts';
import { showErrorToast } from '../overlays/toast.ts';
import { inheritFocusReturn } from './focus-return.ts';
import css from './held-text.module.css';
import { isAltCharacter } from './is-typing.ts';
import { typeInto } from './type-into.ts';
import { applyTyped, NOTHING_TYPED, type TypedText, withKey, withText, withUndo } from './typed-text.ts';

const QUOTED_MAX = 80;

interface HoldOptions {
  /** Names what is loading. Default: a dialog. */
  readonly subject?: string;
  /** An element in the dialog or popup that the hold belongs to. Everything outside a modal dialog is inert. */
  readonly within?: Element | null;
  /** The area at whose bottom the text appears. Default: the top of the window. */
  readonly frame?: DOMRect | undefined;
  /** Gets each key first. Preventing its default keeps it from the text. */
  readonly onKey?: (event: KeyboardEvent) => void;
}

export class TextHold {
  readonly field = document.createElement('textarea');
  readonly #box = document.createElement('label');
  readonly #caption = document.createElement('span');
  readonly #listening = new AbortController();
  readonly #subject: string;
  #typed = NOTHING_TYPED;
  /** Set from a `skip` until the next character. */
  #skipped: 'Enter' | 'Tab' | undefined;
  #returnFocus: (() => void) | undefined;

  constructor({ subject, within, frame, onKey }: HoldOptions) {
    const t = currentTranslate();
    const { field } = this;
    const options = { signal: this.#listening.signal };
    this.#subject = subject ?? t('held.dialog');
    this.#caption.textContent = t('held.waiting');
    // The style sheet hides the box while the placeholder is shown.
    Object.assign(field, { className: 'mono', spellcheck: false, placeholder: ' ', tabIndex: -1 });
    field.dataset.heldText = '';
    this.#box.className = css.held ?? '';
    if (frame !== undefined) {
      const inset = `auto ${innerWidth - frame.right}px ${innerHeight - frame.bottom}px ${frame.left}px`;
      Object.assign(this.#box.style, { inset, maxWidth: 'none' });
    }
    this.#box.append(this.#caption, field);
    (within?.closest('dialog, [popover]') ?? document.body).append(this.#box);
    field.addEventListener('keydown', (event) => this.#onKey(event, onKey), options);
    const onInput = (event: Event): void => {
      const isUndo = (event as InputEvent).inputType?.startsWith('history');
      this.#typed = isUndo ? withUndo(field.value) : withText(this.#typed, field.value);
    };
    field.addEventListener('input', onInput, options);
    const onBeforeInput = ({ inputType }: InputEvent): void => {
      if (this.#skipped !== undefined && field.value !== '' && inputType.startsWith('insert'))
        field.setRangeText('\n', field.selectionStart, field.selectionEnd, 'end');
      this.#skipped = undefined;
    };
    field.addEventListener('beforeinput', onBeforeInput, options);
    // A click puts the caret into the typed text.
    field.addEventListener(
      'mousedown',
      () => (this.#typed = { ...this.#typed, nextPlace: undefined }),
      options,
    );
    const onBlur = (): void => {
      // The user has only switched to another window.
      if (document.activeElement === field) return;
      this.#returnFocus = undefined;
      this.end();
    };
    field.addEventListener('blur', onBlur, options);
    // No draft has the text yet, so a reload would lose it.
    addEventListener('beforeunload', (event) => field.value !== '' && event.preventDefault(), options);
  }

  get typed(): TypedText {
    return this.#typed;
  }

  get hasEnded(): boolean {
    return this.#listening.signal.aborted;
  }

  focus(): void {
    if (document.activeElement !== this.field) this.#returnFocus = inheritFocusReturn(this.field);
    this.field.focus({ preventScroll: true });
  }

  /** Takes the focus only when a character is typed outside a field. A blank still presses the focused button. */
  focusOnTyping(): void {
    const onKey = (event: KeyboardEvent): void => {
      const isPlain = !(event.ctrlKey || event.metaKey || event.altKey) || isAltCharacter(event);
      const isInField = event.target instanceof Element && event.target.matches('input, select, textarea');
      if (!isPlain || isInField || !/^\S$/u.test(event.key)) return;
      event.stopPropagation();
      this.focus();
    };
    addEventListener('keydown', onKey, { capture: true, signal: this.#listening.signal });
  }

  /** Notes a key that must not act yet. What follows it begins a new line, and after Tab belongs to an unknown field. */
  skip(key: 'Enter' | 'Tab', isBackward = false): void {
    // Only a single Tab is repeated in the loaded dialog.
    if (key === 'Tab' && (isBackward || this.#skipped === 'Tab'))
      this.#typed = { ...this.#typed, place: 'unknown' };
    if (this.#skipped !== 'Tab') this.#skipped = key;
    if (key === 'Tab') this.#typed = { ...this.#typed, nextPlace: 'unknown' };
  }

  /** Says that the text will not be added, and keeps taking keys until the user leaves. */
  refuse(): void {
    this.#caption.textContent = currentTranslate()('held.refused');
    this.field.readOnly = false;
  }

  /** Removes the text area, and returns what was typed. The caller must use that, or pass it to `offer`. */
  take(): TypedText {
    if (this.hasEnded) return NOTHING_TYPED;
    this.#listening.abort();
    this.#box.remove();
    this.#returnFocus?.();
    return this.#typed;
  }

  end(): void {
    this.offer(this.take());
  }

  /** Ends the hold, and types its text into the field that has the focus once the present render is done. */
  passOn(): void {
    const typed = this.take();
    if (typed.isEdit) queueMicrotask(() => typeIntoFocused(typed, this.#skipped) || this.#keep(typed));
  }

  /** Shows a text that has no known place in the open dialog, where it takes the rest of what is being typed. */
  #keep(typed: TypedText): void {
    const within = document.activeElement?.closest('dialog');
    if (!within || typed.text.trim() === '') {
      this.offer(typed);
      return;
    }
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopPropagation();
      hold.end();
    };
    const hold = new TextHold({ subject: this.#subject, within, onKey });
    hold.field.value = typed.text;
    hold.#typed = typed;
    hold.#skipped = this.#skipped;
    hold.refuse();
    hold.focus();
  }

  /** Shows a text that was not added, for copying. */
  offer({ text }: TypedText): void {
    if (text.trim() === '') return;
    const t = currentTranslate();
    const quoted = text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text;
    showErrorToast(t('held.offer', { name: this.#subject, text: quoted }), undefined, {
      text: t('held.copy'),
      run: () => void copyText(text, t('held.copied')),
      isPinned: true,
    });
  }

  #onKey(event: KeyboardEvent, onKey: HoldOptions['onKey']): void {
    // The palette and a dialog's Esc keep working. No other key is meant for the page behind.
    const isForPage = event.key === 'Escape' || ((event.ctrlKey || event.metaKey) && event.key === 'k');
    if (event.isComposing || !isForPage) event.stopPropagation();
    if (event.isComposing) return;
    onKey?.(event);
    if (event.defaultPrevented || this.field.readOnly) return;
    const { selectionStart, selectionEnd } = this.field;
    const isRange = selectionStart !== selectionEnd;
    this.#typed = withKey(this.#typed, event, isRange ? null : selectionStart);
  }
}

/** @param lastKey a key that followed the text, and that the next characters rely on */
function typeIntoFocused(typed: TypedText, lastKey: 'Enter' | 'Tab' | undefined): boolean {
  const field = document.activeElement;
  const isText = field instanceof HTMLInputElement && /^(text|search|number)$/.test(field.type);
  if (!(isText || field instanceof HTMLTextAreaElement) || field.readOnly) return false;
  const { value, type, selectionStart, selectionEnd } = field;
  // A number field has no selection that a script could read, and a dialog selects all of its default.
  if (type === 'number' && !/^\d+$/.test(typed.text)) return false;
  if (isText && typed.text.trim().includes('\n')) return false;
  const text = lastKey === 'Enter' && !isText ? `${typed.text}\n` : typed.text;
  const next = applyTyped(value, [selectionStart ?? 0, selectionEnd ?? value.length], { ...typed, text });
  if (next === null) return false;
  typeInto(field, next.value);
  if (type !== 'number') field.setSelectionRange(next.caret, next.caret);
  if (lastKey === 'Tab') focusNextControl(field);
  return true;
}

function focusNextControl(field: HTMLElement): void {
  const controls = [...(field.closest('dialog')?.querySelectorAll<HTMLElement>('*') ?? [])].filter(
    (each) => each.tabIndex >= 0 && !each.matches(':disabled') && each.offsetParent !== null,
  );
  controls[controls.indexOf(field) + 1]?.focus();
}
