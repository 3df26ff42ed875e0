// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, describe, expect, it } from 'vitest';
import { Diff } from '../../../src/shared/ui/text/diff.tsx';

function shown(before: string, after: string): HTMLElement {
  const { container } = render(<Diff {...{ before, after }} beforeLabel="before" afterLabel="after" />);
  return container.querySelector('pre') as HTMLElement;
}

describe('the view of a text difference', () => {
  afterEach(cleanup);

  it('shows three lines around a change, and folds the others', () => {
    const lines = [...'abcdefghijk'];
    const view = shown(lines.join('\n'), lines.with(5, 'F').join('\n'));
    const fold = 'Show 2 unchanged lines';
    expect(view.textContent).toBe(`${fold}  c\n  d\n  e\n− f\n+ F\n  g\n  h\n  i\n${fold}`);
    expect([...view.querySelectorAll('span')].map(({ dataset }) => dataset.number).join('')).toBe('34566789');
    fireEvent.click(screen.getAllByRole('button')[0] as HTMLElement);
    expect(view.textContent).toContain('  a\n  b\n  c\n');
  });

  it('marks the changed word of a line', () => {
    const marks = shown('host=db1 port=1', 'host=db2 port=1').querySelectorAll('mark');
    expect([...marks].map(({ textContent }) => textContent)).toEqual(['db1', 'db2']);
  });

  it('shows every line of two different texts of 1 MB, in few elements', () => {
    const text = (word: string): string =>
      Array.from({ length: 30_000 }, (_, index) => `${word.repeat(9)} ${index}`).join('\n');
    const { childElementCount, textContent } = shown(text('old'), text('new'));
    expect(childElementCount).toBeLessThan(1_000);
    expect(textContent.match(/^[−+] /gm)?.length).toBe(60_000);
  });
});
