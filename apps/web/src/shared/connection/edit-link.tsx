import { buttonLook } from '../ui/button.tsx';
import { pageAddress } from '../wire/address.ts';
import { useSavedTexts } from './saved-en.ts';
import { useSavedHere } from './use-saved.ts';

/** Link to the form of this page's connection, if the user may change it. */
export function EditConnectionLink() {
  const st = useSavedTexts();
  const saved = useSavedHere();
  if (saved === null || saved === undefined) return null;
  return (
    <a href={pageAddress(`/add?edit=${saved.name}`)} className={buttonLook()}>
      {st('edit')}
    </a>
  );
}
