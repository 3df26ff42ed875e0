import { Link } from '@tanstack/react-router';
import { currentEnsemble } from '../../http/address.ts';
import { useTranslate } from '../../i18n/language.ts';
import { sourceHas } from '../../source.ts';
import css from './links.module.css';

/** The fragment of the address of Settings that opens its list of what cannot be seen. */
export const VISIBILITY_HASH = 'unseen';

/** Links to the one place that says what this connection cannot see, and which change would help. */
export function VisibilityLink() {
  const t = useTranslate();
  if (!sourceHas('status')) return null;
  return (
    <Link
      to="/c/$conn/connections"
      params={{ conn: currentEnsemble }}
      hash={VISIBILITY_HASH}
      className={css.quiet}
    >
      {t('sight.link')}
    </Link>
  );
}
