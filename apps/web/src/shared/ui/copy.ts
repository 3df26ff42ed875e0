import { currentTranslate } from '../i18n/language.ts';
import { showToast } from './toast.ts';

/** Copies text, and shows `confirmation` or the browser's refusal. */
export async function copyText(text: string, confirmation: string): Promise<void> {
  showToast((await writeClipboard(text)) ? confirmation : currentTranslate()('path.copyFailed'));
}

/**
 * Copies text and resolves to whether it worked. Over plain http from another machine there is no clipboard
 * API, so use a hidden text field and `execCommand`.
 */
async function writeClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const focused = document.activeElement;
    const field = document.createElement('textarea');
    field.value = text;
    field.readOnly = true;
    (document.querySelector('dialog[open]') ?? document.body).append(field);
    field.select();
    // The field itself would turn CRLF into LF.
    field.addEventListener('copy', (event) => {
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
    });
    const isCopied = document.execCommand('copy');
    field.remove();
    if (focused instanceof HTMLElement) focused.focus();
    return isCopied;
  }
}
