import { useTranslate } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { live } from './live.ts';

/** Returns the label of this page's ensemble, translated if it is the embedded one; undefined while connecting. */
export function useLabel(): string | undefined {
  const t = useTranslate();
  const label = useStore(live, (now) => now.ensemble?.label);
  const size = useStore(live, (now) => now.ensemble?.embeddedSize);
  return size === undefined ? label : t('label.embedded', size);
}
