// @vitest-environment happy-dom
import { afterEach, expect, it, vi } from 'vitest';
import { copyPendingText } from '../../../src/shared/ui/output/copy.ts';
import { toast } from '../../../src/shared/ui/overlays/toast.ts';

afterEach(() => vi.restoreAllMocks());

it('writes to the clipboard before the text is read, while the gesture still allows it', async () => {
  const write = vi.spyOn(navigator.clipboard, 'write').mockResolvedValue();
  const copying = copyPendingText(Promise.resolve({ text: 'value', confirmation: 'Copied' }));
  expect(write).toHaveBeenCalledTimes(1);
  await copying;
  const blob = await write.mock.calls[0]?.[0][0]?.getType('text/plain');
  expect([await blob?.text(), toast.get()?.text]).toEqual(['value', 'Copied']);
});

it('copies the text later if the browser rejects the promise, and reports a failed read', async () => {
  vi.spyOn(navigator.clipboard, 'write').mockRejectedValue(new Error('not allowed'));
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await copyPendingText(Promise.resolve({ text: 'value', confirmation: 'Copied' }));
  await expect(copyPendingText(Promise.reject(new Error('NONODE')))).rejects.toThrow('NONODE');
  expect(writeText.mock.calls).toEqual([['value']]);
});
