import { TriangleAlert } from 'lucide-react';
import { useTranslate } from '../i18n/language.ts';
import { createTexts } from '../i18n/texts.ts';
import { useStream } from '../stores/stream-store.ts';
import css from '../ui/notes/banner.module.css';
import { en } from './shared-en.ts';

export const useSharedTexts = createTexts(en, async () => (await import('./shared-zh.ts')).zh);

/** Note on every page while several servers answer at one address. It says what is unknown then, and what to do. */
export function SharedNote() {
  const t = useSharedTexts();
  const between = useTranslate()('between.items');
  const names = useStream(({ ensemble }) =>
    (ensemble?.members ?? []).flatMap(({ name, isShared }) => (isShared ? [name] : [])).join(between),
  );
  const isStandalone = useStream(({ ensemble }) =>
    ensemble?.members.some(({ isShared, mode }) => isShared && mode === 'standalone'),
  );
  if (isStandalone)
    return (
      <div role="alert" className={`${css.banner} ${css.line}`} data-testid="shared-address">
        <TriangleAlert size={16} />
        <strong>{t('title', { names })}</strong>
        <span>{t('standalone')}</span>
        <span>{t('fix')}</span>
      </div>
    );
  return (
    <div role="status" className={css.note} data-testid="shared-address">
      <strong>{t('title', { names })}</strong>
      <span>{t('effect')}</span>
      <span>{t('fix')}</span>
    </div>
  );
}
