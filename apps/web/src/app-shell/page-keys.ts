import { useNavigate } from '@tanstack/react-router';
import { useEffect } from 'react';
import { currentEnsemble } from '../shared/http/address.ts';
import { isMotionPaused, pauseMotion } from '../shared/stores/motion.ts';
import { allowsLetterShortcuts } from '../shared/ui/keyboard/letter-keys.ts';
import { linkBack } from './link-back.ts';
import { PAGES } from './pages.ts';

/** Timeout for the second key of a "G, then a letter" navigation shortcut, ms. */
const WAIT_MS = 1_500;
/** Ignore keys for this long after an IME composition, ms: WebKit sends the last key after `compositionend`. */
const AFTER_COMPOSITION_MS = 100;

/** Browsers would pass this Ctrl+Z to the field that was edited last, which may bring back a value that is already saved. */
function isUndoOutsideText({ key, ctrlKey, metaKey, target }: KeyboardEvent): boolean {
  if (!(ctrlKey || metaKey) || key.toLowerCase() !== 'z') return false;
  return !(target instanceof Element && target.matches(':read-write'));
}

/**
 * Handles the shortcuts G followed by a letter (open a page) and `.` (pause animations). They are disabled in text
 * fields and in the znode tree, which uses letters for type-ahead.
 */
export function usePageKeys(): void {
  const navigate = useNavigate();
  useEffect(() => {
    let armedAtMs = Number.NEGATIVE_INFINITY;
    let composedAtMs = Number.NEGATIVE_INFINITY;
    const onKey = (event: KeyboardEvent) => {
      const isSearch = (event.ctrlKey || event.metaKey) && event.shiftKey && event.key.toLowerCase() === 'f';
      if (isSearch && !event.isComposing) {
        event.preventDefault();
        void navigate({ to: '/c/$conn/search', params: { conn: currentEnsemble } });
        return;
      }
      if (isUndoOutsideText(event)) event.preventDefault();
      const isOurs = !event.isComposing && !event.ctrlKey && !event.metaKey && !event.altKey;
      if (
        !isOurs ||
        !allowsLetterShortcuts(event.target) ||
        event.timeStamp - composedAtMs < AFTER_COMPOSITION_MS
      )
        return;
      const key = event.key.toLowerCase();
      if (key === '.') pauseMotion(!isMotionPaused());
      const isArmed = event.timeStamp - armedAtMs < WAIT_MS;
      armedAtMs = key === 'g' ? event.timeStamp : Number.NEGATIVE_INFINITY;
      const page = PAGES.find(({ letter }) => letter?.toLowerCase() === key);
      if (!isArmed || page === undefined) return;
      event.preventDefault();
      void navigate(linkBack(page));
    };
    const onComposed = (event: CompositionEvent) => {
      composedAtMs = event.timeStamp;
    };
    addEventListener('keydown', onKey);
    addEventListener('compositionend', onComposed);
    return () => {
      removeEventListener('keydown', onKey);
      removeEventListener('compositionend', onComposed);
    };
  }, [navigate]);
}
