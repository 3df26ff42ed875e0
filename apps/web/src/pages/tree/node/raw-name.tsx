import { bytesOfText } from '../../../shared/http/bytes.ts';
import { nameOf } from '../../../shared/path.ts';
import { dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import { useNodeTexts } from '../en.ts';

/** Shows a name's bytes in hex if it has spaces or is not printable ASCII, because it could look like another name. */
export function RawName({ path }: { readonly path: string }) {
  const t = useNodeTexts();
  const name = nameOf(path);
  if (/^[\x21-\x7e]*$/.test(name)) return null;
  const bytes = [...bytesOfText(name)].map((byte) => byte.toString(16).padStart(2, '0'));
  return (
    <p className={dialogCss.note}>
      {t('delete.raw')} <span className="mono">{bytes.join(' ')}</span>
    </p>
  );
}
