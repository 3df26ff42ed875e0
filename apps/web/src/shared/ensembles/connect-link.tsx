import { useSavedTexts } from '../connection/saved-en.ts';
import { buttonLook } from '../ui/button.tsx';
import { pageAddress } from '../wire/address.ts';

/** Link to the form that adds a connection. */
export function ConnectLink() {
  const st = useSavedTexts();
  return (
    <a href={pageAddress('/add')} className={buttonLook('primary')}>
      {st('connectYours')}
    </a>
  );
}
