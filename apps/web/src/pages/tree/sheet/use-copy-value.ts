import { fetchNode } from '../../../shared/api/tree.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { copyText } from '../../../shared/ui/copy.ts';
import { showToast } from '../../../shared/ui/toast.ts';
import { useChildrenTexts } from '../children/en.ts';
import { copyOf } from '../node/value/copy-item.ts';
import { useValueTexts } from '../node/value/en.ts';
import { type SheetRow, storedOf } from './sheet-row.ts';

/** Returns a function that copies the whole value of a row, with its unsaved edit. */
export function useCopyValue(): (row: SheetRow) => Promise<void> {
  const t = useChildrenTexts();
  const tValue = useValueTexts();
  const faultText = useFaultText();
  return async (row) => {
    const cached = drafts.get(row.path)?.text ?? storedOf(row)?.text;
    if (cached != null && !row.isMasked) return copyText(cached, t('cell.copied'));
    try {
      const { data, isMasked } = await fetchNode(row.path, null);
      if (isMasked) return showToast(t('cell.masked'));
      const [how, text] = copyOf(bytesOfBase64(data));
      await copyText(text, tValue(`copied.${how}`));
    } catch (error) {
      showToast(faultText(faultOf(error)).meaning);
    }
  };
}
