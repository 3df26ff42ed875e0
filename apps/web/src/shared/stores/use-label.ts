import { useTranslate } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { live } from './live.ts';

/**
 * Returns the display name of this page's ensemble; undefined while connecting. The name is translated if the ensemble
 * is the embedded one, which runs in the dashboard's process.
 */
export function useLabel(): string | undefined {
  const t = useTranslate();
  const label = useStore(live, (now) => now.ensemble?.label);
  const size = useStore(live, (now) => now.ensemble?.embeddedSize);
  return size === undefined ? label : t('label.embedded', size);
}
