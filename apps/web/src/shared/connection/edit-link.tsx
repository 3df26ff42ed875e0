import { pageAddress } from '../http/address.ts';
import { useTranslate } from '../i18n/language.ts';
import { buttonClass } from '../ui/controls/button.tsx';
import { useCurrentSavedConnection } from './use-saved.ts';

/** Link to the form of this page's connection, if the user may change it. */
export function EditConnectionLink() {
  const t = useTranslate();
  const saved = useCurrentSavedConnection();
  if (saved === null || saved === undefined) return null;
  return (
    <a href={pageAddress(`/add?edit=${saved.name}`)} className={buttonClass()}>
      {t('connection.edit')}
    </a>
  );
}
