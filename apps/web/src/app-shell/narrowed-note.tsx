import { Gauge } from 'lucide-react';
import { formatTime } from '../shared/i18n/format.ts';
import { useTranslate } from '../shared/i18n/language.ts';
import { useStream } from '../shared/stores/stream-store.ts';
import css from '../shared/ui/notes/banner.module.css';

/** Tells the user that the dashboard could not keep up with all changes, and watches only the open znodes. */
export function NarrowedNote() {
  const t = useTranslate();
  const sinceMs = useStream((state) => state.ensemble?.client.narrowedSinceMs);
  if (sinceMs === undefined) return null;
  return (
    <div className={css.note} role="status" data-testid="narrowed-note">
      <Gauge size={16} />
      <strong>{t('narrowed.title')}</strong>
      <span>{t('narrowed.text', { time: formatTime(sinceMs) })}</span>
    </div>
  );
}
