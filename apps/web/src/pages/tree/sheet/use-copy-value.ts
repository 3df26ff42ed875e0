import { fetchNode } from '../../../shared/api/tree.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { copyPendingText, copyText } from '../../../shared/ui/output/copy.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useChildrenTexts } from '../children/en.ts';
import { copyOf } from '../node/value/copy-item.ts';
import { useValueTexts } from '../node/value/en.ts';
import { type SheetRow, storedOf } from './sheet-row.ts';

class MaskedValue extends Error {}

/** Returns a function that copies the whole value of a row, with its unsaved edit. */
export function useCopyValue(): (row: SheetRow) => Promise<void> {
  const t = useChildrenTexts();
  const tValue = useValueTexts();
  const faultText = useFaultText();
  return async (row) => {
    const cached = drafts.get(row.path)?.text ?? storedOf(row)?.text;
    if (cached != null && !row.isMasked) return copyText(cached, t('cell.copied'));
    const reading = fetchNode(row.path, null).then(({ data, isMasked }) => {
      if (isMasked) throw new MaskedValue();
      const [how, text] = copyOf(bytesOfBase64(data));
      return { text, confirmation: tValue(`copied.${how}`) };
    });
    await copyPendingText(reading).catch((error: unknown) =>
      showToast(error instanceof MaskedValue ? t('cell.masked') : faultText(faultOf(error)).meaning),
    );
  };
}
