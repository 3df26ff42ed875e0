import { expect } from '../test.ts';
import type { Tasks } from './user.ts';

/** Tasks in which the user mistypes, or does not take the way that the manual describes. */
export const SLIPS: Tasks = {
  async 'jump to a name that is typed in the wrong case'(user) {
    await user.given({ '/topics/RefundEvents': '' });
    await expect(user.page.getByRole('tree')).toBeVisible();
    await user.page.keyboard.press('Control+k');
    await user.dialog.getByRole('combobox').fill('refundev');
    await expect(user.dialog.getByRole('option').first()).toHaveText('/topics/RefundEvents');
    await user.page.keyboard.press('Enter');
    await user.isAt('/topics/RefundEvents');
  },
  async 'continue after a typo in the middle of a path'(user) {
    await user.given({ '/typo/brokers/ids/1': '' });
    await user.page.getByLabel('Search names, values or a path').click();
    await user.page.keyboard.insertText('/typo/brokres/ids/1');
    await user.page.keyboard.press('Enter');
    await user.press('Open /typo');
    await user.isAt('/typo');
  },
  async 'find a word in a long value without clicking into it'(user) {
    await user.given({ '/long': `${'line\n'.repeat(900)}needle` });
    await user.open('/long');
    await expect(user.editor).toContainText('line');
    await user.page.keyboard.press('Control+f');
    await expect(user.page.getByRole('textbox', { name: 'Find', exact: true })).toBeFocused();
    await user.page.keyboard.type('needle\n');
    await expect(user.editor.getByText('needle')).toBeInViewport();
  },
  async 'move a subtree by naming its new parent'(user) {
    await user.given({ '/retired/db': 'db1', '/attic': '' });
    await user.choose('/retired', 'Move to…');
    await user.dialog.getByLabel('New path').fill('/attic');
    for (const name of ['Place it under that znode', 'Move']) await user.press(name, user.dialog);
    await user.stored('/attic/retired/db', 'db1');
    await user.isAt('/attic/retired');
  },
  async 'Ctrl-click on another level without selecting the parent'(user) {
    await user.given({ '/levels/a/x': '', '/levels/a/y': '', '/levels/b': '' });
    await user.open('/levels/a/x');
    await user.row('/levels/a/y').click({ modifiers: ['ControlOrMeta'] });
    await user.row('/levels/b').click({ modifiers: ['ControlOrMeta'] });
    await expect(user.page.locator('[data-ticked]')).toHaveText([/^x/, /^y/, /^b/]);
  },
  async 'see a match disappear when its znode is deleted'(user) {
    await user.given({ '/short-lived': '' });
    await user.open('/short-lived');
    await user.page.getByLabel('Search names, values or a path').fill('short-lived');
    const matches = user.page.getByTestId('matches');
    await expect(matches).toContainText('1 name matches');
    await user.other.delete('/short-lived');
    await expect(matches).toContainText('No matching names');
  },
};
