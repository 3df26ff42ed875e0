import { Search } from 'lucide-react';
import { useCallback, useLayoutEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { allowsLetterShortcuts } from '../../shared/ui/keyboard/letter-keys.ts';
import { LazyBoundary } from '../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { takeEarlyText } from './early-keys.ts';
import { Palette } from './palette.tsx';
import css from './palette-button.module.css';

const KeysHelp = lazyComponent(async () => (await import('./keys-help.tsx')).KeysHelp);

/** Button that opens the command palette. Also handles Ctrl+K for the palette and `?` for the list of shortcuts. */
export function PaletteButton() {
  const t = useTranslate();
  const [shown, setShown] = useState<'palette' | 'keys' | null>(null);
  /** Text to open the palette with. */
  const [early, setEarly] = useState('');
  const close = useCallback(() => {
    setShown(null);
    setEarly('');
  }, []);
  const help = useCallback(() => setShown('keys'), []);
  // Use a layout effect, so that the palette opens before the next key press. Otherwise that key would trigger a page
  // shortcut.
  useLayoutEffect(() => {
    const text = takeEarlyText();
    if (text === null) return;
    setEarly(text);
    setShown('palette');
  }, []);
  // `early-keys.js` captures keys while the page loads, until the effect above calls `takeEarlyText`. Add this listener
  // in a layout effect too, so that no key is lost between the two effects.
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.isComposing) return;
      const isK = (event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === 'k';
      const isHelp =
        event.key === '?' && !event.ctrlKey && !event.metaKey && allowsLetterShortcuts(event.target);
      if (!isK && !isHelp) return;
      event.preventDefault();
      // Render at once, so that the next key already goes into the palette's text field.
      flushSync(() => setShown(isK ? 'palette' : 'keys'));
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  return (
    <>
      <Button
        className={css.button}
        aria-label={`${t('palette.open')} Ctrl+K`}
        aria-keyshortcuts="Control+K Meta+K"
        onClick={() => setShown('palette')}
      >
        <Search size={14} />
        <span className={css.word}>{t('nav.search')}</span>
        <kbd className={`label ${css.keys}`} />
      </Button>
      <LazyBoundary fallback={null}>
        {shown === 'palette' ? <Palette early={early} onClose={close} onHelp={help} /> : null}
        {shown === 'keys' ? <KeysHelp onClose={close} /> : null}
      </LazyBoundary>
    </>
  );
}
