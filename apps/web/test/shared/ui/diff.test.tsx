// @vitest-environment happy-dom
import { cleanup, render } from '@testing-library/react';
import { afterEach, describe, expect, it } from 'vitest';
import { Diff } from '../../../src/shared/ui/diff.tsx';

function shown(before: string, after: string): HTMLElement {
  const { container } = render(<Diff {...{ before, after }} beforeLabel="before" afterLabel="after" />);
  return container.querySelector('pre') as HTMLElement;
}

describe('the view of a text difference', () => {
  afterEach(cleanup);

  it('shows three lines around a change, and folds the others', () => {
    const lines = [...'abcdefghijk'];
    expect(shown(lines.join('\n'), lines.with(5, 'F').join('\n')).textContent).toBe(
      '  …\n  c\n  d\n  e\n− f\n+ F\n  g\n  h\n  i\n  …\n',
    );
  });

  it('shows every line of two different texts of 1 MB, in few elements', () => {
    const text = (word: string): string =>
      Array.from({ length: 30_000 }, (_, at) => `${word.repeat(9)} ${at}`).join('\n');
    const { childElementCount, textContent } = shown(text('old'), text('new'));
    expect(childElementCount).toBeLessThan(1_000);
    expect(textContent.match(/^[−+] /gm)?.length).toBe(60_000);
  });
});
