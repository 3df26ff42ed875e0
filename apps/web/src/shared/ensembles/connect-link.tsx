import { pageAddress } from '../http/address.ts';
import { useTranslate } from '../i18n/language.ts';
import { buttonClass } from '../ui/controls/button.tsx';

/** Link to the form that adds a connection. */
export function ConnectLink() {
  const t = useTranslate();
  return (
    <a href={pageAddress('/add')} className={buttonClass('primary')}>
      {t('connection.add')}
    </a>
  );
}
