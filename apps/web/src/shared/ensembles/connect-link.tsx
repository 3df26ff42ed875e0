import { useTranslate } from '../i18n/language.ts';
import { buttonLook } from '../ui/button.tsx';
import { pageAddress } from '../wire/address.ts';

/** Link to the form that adds a connection. */
export function ConnectLink() {
  const t = useTranslate();
  return (
    <a href={pageAddress('/add')} className={buttonLook('primary')}>
      {t('connection.add')}
    </a>
  );
}
