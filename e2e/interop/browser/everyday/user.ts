import type { Locator, Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { press, row, searchField } from '../../../browser/vivarium.ts';
import { expect } from '../../../harness/page.ts';

/** Tasks by their name. Each starts on the page Tree, and does not depend on another. */
export type Tasks = Readonly<Record<string, (user: User) => Promise<void>>>;

/** A person's actions on the page, and another client of the same ensemble. */
export class User {
  readonly page: Page;
  readonly other: ZooKeeper;
  readonly dialog: Locator;
  readonly editor: Locator;

  constructor(page: Page, other: ZooKeeper) {
    this.page = page;
    this.other = other;
    this.dialog = page.getByRole('dialog');
    this.editor = page.locator('.cm-content');
  }

  row(path: string): Locator {
    return row(this.page, path);
  }

  press(name: string | RegExp, within: Page | Locator = this.page): Promise<void> {
    return press(within, name);
  }

  visit(name: string): Promise<void> {
    return this.page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name }).click();
  }

  async open(path: string, tab = 'Data'): Promise<void> {
    await searchField(this.page).fill(path);
    await this.page.keyboard.press('Enter');
    await expect(searchField(this.page)).toHaveValue('');
    await this.isAt(path.trim());
    await this.page.getByRole('tab', { name: tab }).click();
  }

  isAt(path: string): Promise<void> {
    return expect(this.row(path)).toHaveAttribute('aria-selected', 'true');
  }

  async choose(path: string, name: string): Promise<void> {
    await this.open(path);
    await this.press('All actions');
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Creates znodes, with their missing parents, as the other client. */
  async given(values: Readonly<Record<string, string>>): Promise<void> {
    for (const [path, value] of Object.entries(values)) {
      const parent = path.slice(0, path.lastIndexOf('/'));
      if (parent !== '' && (await this.other.exists(parent)) === null) await this.given({ [parent]: '' });
      await this.other.create(path, value);
    }
  }

  /** Waits until the other client reads this value; null stands for a missing znode. */
  stored(path: string, value: string | null): Promise<void> {
    const read = async (): Promise<string | null> => {
      const stat = await this.other.exists(path);
      if (stat === null || value === null) return stat && 'exists';
      return Buffer.from((await this.other.getData(path)).data ?? []).toString();
    };
    return expect.poll(read).toBe(value);
  }
}
