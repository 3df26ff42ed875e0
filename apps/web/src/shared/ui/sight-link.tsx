import { Link } from '@tanstack/react-router';
import { useTranslate } from '../i18n/language.ts';
import { sourceHas } from '../source.ts';
import { here } from '../wire/address.ts';

/** Links to the one place that says what this connection cannot see, and which change would help. */
export function SightLink() {
  const t = useTranslate();
  if (!sourceHas('status')) return null;
  return (
    <Link to="/c/$conn/connections" params={{ conn: here }}>
      {t('sight.link')}
    </Link>
  );
}
