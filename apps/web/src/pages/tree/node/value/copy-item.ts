import { type Bytes, editableText, openValue } from '@vivarium/values';
import { base64OfBytes } from '../../../../shared/http/bytes.ts';
import { copyText } from '../../../../shared/ui/output/copy.ts';
import type { MenuItem } from '../../../../shared/ui/overlays/menu.tsx';
import { useValueTexts } from './en.ts';

type CopyOption = readonly ['stored' | 'decoded' | 'base64', string];

/** A clipboard holds only text, so other bytes are copied as the text that they decode to, or else as base64. */
export function copyOf(stored: Bytes): CopyOption {
  try {
    if (!stored.includes(0))
      return ['stored', new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(stored)];
  } catch {
    // Not UTF-8.
  }
  const opened = openValue(stored);
  const text = opened.format === 'hex' || opened.unsure !== null ? null : editableText(opened);
  return text === null ? ['base64', base64OfBytes(stored)] : ['decoded', text];
}

/** Returns the menu item that copies a value as it is stored. `read` is null if there is no value to copy. */
export function useCopyValueItem(read: (() => Bytes) | null): MenuItem {
  const t = useValueTexts();
  return {
    id: 'value',
    text: t('copy'),
    disabled: read === null,
    run: () => {
      if (read === null) return;
      const [how, text] = copyOf(read());
      void copyText(text, t(`copied.${how}`));
    },
  };
}
