import { Gauge } from 'lucide-react';
import { formatTime } from '../shared/i18n/format.ts';
import { useLanguage, useTranslate } from '../shared/i18n/language.ts';
import { useStore } from '../shared/store.ts';
import { live } from '../shared/stores/live.ts';
import css from '../shared/ui/banner.module.css';

/** Tells the user that the dashboard could not keep up with all changes, and watches only the open znodes. */
export function NarrowedNote() {
  const t = useTranslate();
  const language = useLanguage();
  const sinceMs = useStore(live, (now) => now.ensemble?.client.narrowedSinceMs);
  if (sinceMs === undefined) return null;
  return (
    <div className={css.note} role="status" data-testid="narrowed-note">
      <Gauge size={16} strokeWidth={1.75} aria-hidden="true" />
      <strong>{t('narrowed.title')}</strong>
      <span>{t('narrowed.text', { time: formatTime(sinceMs, language) })}</span>
    </div>
  );
}
