// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, describe, expect, it } from 'vitest';
import { Tabs } from '../../../src/shared/ui/controls/tabs.tsx';
import { Dialog } from '../../../src/shared/ui/overlays/dialog.tsx';
import { ContextMenu, Menu } from '../../../src/shared/ui/overlays/menu.tsx';

afterEach(cleanup);

/** A row whose keys open a context menu, whose item opens a dialog, which leads to a second dialog. */
function Row() {
  const [step, setStep] = useState('row');
  const items = [
    { id: 'blocked', text: 'Blocked', disabledReason: 'No right', run: () => setStep('wrong') },
    { id: 'ask', text: 'Ask', run: () => setStep('first') },
  ];
  const end = () => setStep('row');
  return (
    <>
      <button type="button" onClick={() => setStep('menu')}>
        Row
      </button>
      {step === 'menu' && <ContextMenu at={{ x: 5, y: 5 }} label="Actions" items={items} onClose={end} />}
      {(step === 'first' || step === 'second') && (
        <Dialog key={step} title={step} onClose={end}>
          <button type="button" onClick={step === 'first' ? () => setStep('second') : end}>
            Leave {step}
          </button>
        </Dialog>
      )}
    </>
  );
}

const focused = () => document.activeElement?.textContent;

describe('menus, dialogs and tabs', () => {
  it.each(['{Escape}', '{Tab}'])('returns the focus from a context menu on %s', async (key) => {
    render(<Row />);
    await userEvent.click(screen.getByText('Row'));
    expect(focused()).toBe('Ask');
    await userEvent.keyboard(key);
    expect(screen.queryByRole('menu')).toBeNull();
    expect(document.activeElement).toBe(screen.getByText('Row'));
  });

  it('returns the focus through a menu and two dialogs that are unmounted without being closed', async () => {
    render(<Row />);
    for (const text of ['Row', 'Ask', 'Leave first', 'Leave second'])
      await userEvent.click(screen.getByText(text));
    expect(document.activeElement).toBe(screen.getByText('Row'));
  });

  it('moves through a menu with wrap-around, and closes it on a second click on its button', async () => {
    const items = ['a', 'b', 'c'].map((id) => ({ id, text: id, disabled: id === 'b', run: () => {} }));
    render(<Menu label="More" face="…" items={items} />);
    await userEvent.click(screen.getByText('…'));
    await userEvent.keyboard('{ArrowDown}');
    expect(focused()).toBe('c');
    await userEvent.keyboard('{ArrowDown}');
    expect(focused()).toBe('a');
    await userEvent.click(screen.getByText('…'));
    expect(screen.queryByRole('menu')).toBeNull();
  });

  it('chooses a tab with the arrow keys, and names the panel after it', async () => {
    function Parts() {
      const [value, setValue] = useState('a');
      const options = ['a', 'b', 'c'].map((each) => ({ value: each, text: each }));
      return (
        <Tabs label="Parts" value={value} options={options} onChoose={setValue}>
          part {value}
        </Tabs>
      );
    }
    render(<Parts />);
    await userEvent.keyboard('{Tab}{ArrowLeft}');
    expect(screen.getByRole('tabpanel', { name: 'c' }).textContent).toBe('part c');
  });
});
