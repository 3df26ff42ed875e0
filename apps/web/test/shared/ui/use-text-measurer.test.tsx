// @vitest-environment happy-dom
import { renderHook } from '@testing-library/react';
import { useLayoutEffect } from 'react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { useTextMeasurer } from '../../../src/shared/ui/layout/use-text-measurer.ts';

it('measures a text again if its font loads right after the first render', () => {
  let width = 10;
  const fonts = new EventTarget();
  Object.defineProperty(document, 'fonts', { value: fonts, configurable: true });
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue({
    measureText: () => ({ width }),
  } as never);
  onTestFinished(() => {
    vi.restoreAllMocks();
    fonts.dispatchEvent(new Event('loadingdone'));
    Reflect.deleteProperty(document, 'fonts');
  });
  const { result, unmount } = renderHook(() => {
    useLayoutEffect(() => {
      width = 12;
      fonts.dispatchEvent(new Event('loadingdone'));
    }, []);
    return useTextMeasurer()('text', '12px mono');
  });
  expect(result.current).toBe(12);
  unmount();
});
