import { useEffect, useRef } from 'react';
import { isTyping } from '../../shared/ui/keyboard/is-typing.ts';

export interface PlayerActions {
  readonly toggle: () => void;
  readonly step: (by: 1 | -1) => void;
  readonly phase: (by: 1 | -1) => void;
}

/**
 * Handles the playback keys: Space plays or pauses, Left and Right step by event, Shift+Left and Shift+Right step by
 * phase. Ignores keys that the focused element needs.
 */
export function usePlayerKeys(actions: PlayerActions | undefined): void {
  const latest = useRef(actions);
  latest.current = actions;
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
      if (latest.current === undefined || isTyping(event.target)) return;
      const { tagName } = event.target as HTMLElement;
      const isSpace = event.key === ' ' && !/^(BUTTON|SUMMARY)$/.test(tagName);
      const by = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : null;
      if (!isSpace && by === null) return;
      event.preventDefault();
      if (by === null) latest.current.toggle();
      else if (event.shiftKey) latest.current.phase(by);
      else latest.current.step(by);
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
}
