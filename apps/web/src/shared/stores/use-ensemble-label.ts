import { useTranslate } from '../i18n/language.ts';
import { useStream } from './stream-store.ts';

/**
 * Returns the display name of this page's ensemble; undefined while connecting. The name is translated if the ensemble
 * is the embedded one, which runs in the dashboard's process.
 */
export function useEnsembleLabel(): string | undefined {
  const t = useTranslate();
  const label = useStream((state) => state.ensemble?.label);
  const size = useStream((state) => state.ensemble?.embeddedSize);
  return size === undefined ? label : t('label.embedded', size);
}
