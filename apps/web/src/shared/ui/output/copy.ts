import { currentTranslate } from '../../i18n/language.ts';
import { showDoneToast, showToast } from '../overlays/toast.ts';

/** Copies text, and shows `confirmation` or the browser's refusal. */
export async function copyText(text: string, confirmation: string): Promise<void> {
  if (await writeClipboard(text)) showDoneToast(confirmation);
  else showToast(currentTranslate()('path.copyFailed'));
}

/**
 * Copies a text that is still being read. Safari allows a write only during the user's gesture, so the clipboard gets
 * the promise. If `reading` fails, this fails too, and the clipboard stays unchanged.
 */
export async function copyPendingText(
  reading: Promise<{ text: string; confirmation: string }>,
): Promise<void> {
  const blob = reading.then(({ text }) => new Blob([text], { type: 'text/plain' }));
  // The failure is reported below, also if the clipboard never takes the promise.
  blob.catch(() => undefined);
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    showDoneToast((await reading).confirmation);
  } catch {
    const { text, confirmation } = await reading;
    await copyText(text, confirmation);
  }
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
