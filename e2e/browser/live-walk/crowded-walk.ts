import { setTimeout as delay } from 'node:timers/promises';
import { expect, type Locator, type Page } from '@playwright/test';
import { visibleControls } from '../real-input.ts';
import { COMMON_WORD, type CrowdedFolder } from './crowded-folder.ts';
import { RandomUser } from './random-user.ts';
import { readDrafts } from './screen.ts';

const ROW_PX = 28;
/** Number of steps that a walk takes besides its edit. */
const STEPS = 4;
const HUNDREDS = [100, 170, 300];
/** Search results follow at most 40 changes a second. For more, the user has to search again. */
const FEW = [5, 9, 14];

interface SeenRow {
  readonly row: string;
  readonly y: number;
}

/**
 * A random walk in the middle of a long table, while another client creates and deletes hundreds of earlier rows. The
 * visible rows must stay where they are, and typed text must reach the intended znode. Every third seed walks through
 * search results instead of the list of children.
 */
export class CrowdedWalk {
  readonly #page: Page;
  readonly #url: string;
  readonly #folder: CrowdedFolder;
  readonly #seed: number;
  readonly #isSearch: boolean;
  readonly #user: RandomUser;
  readonly #grid: Locator;
  readonly #unsaved = new Map<string, string>();

  constructor(page: Page, url: string, folder: CrowdedFolder, seed: number) {
    this.#page = page;
    this.#url = url;
    this.#folder = folder;
    this.#seed = seed;
    this.#isSearch = seed % 3 === 0;
    this.#user = new RandomUser(page, seed);
    this.#grid = page.locator('[data-sheet] table');
  }

  async run(): Promise<void> {
    const user = this.#user;
    await this.#page.goto('about:blank');
    await this.#folder.reset();
    const search = this.#isSearch ? `q=${COMMON_WORD}&values=1&pane=tree` : `path=${this.#folder.path}`;
    await this.#page.goto(`${this.#url}/tree?${search}`);
    const others = Object.keys(this.#steps).slice(1);
    const left = ['edit two rows', ...Array.from({ length: STEPS }, () => user.take(others))];
    try {
      await this.#settle();
      for (let step = 0; left.length > 0; step += 1) {
        const name = user.take(left);
        user.log.push(name);
        // Each step gets rows of its own, below all that the other client removes.
        await this.#wheelTo(`n0${2_000 + 500 * step + user.pick([0, 45, 90, 135])}`);
        await this.#steps[name]!();
        expect(await readDrafts(this.#page), 'the drafts').toEqual(Object.fromEntries(this.#unsaved));
      }
      user.log.push('save');
      await this.#save();
    } catch (cause) {
      throw new Error(`seed ${this.#seed}, after ${user.log.join('; ')}: ${(cause as Error).message}`, {
        cause,
      });
    }
  }

  readonly #steps: Readonly<Record<string, () => Promise<void>>> = {
    'edit two rows': () => this.#editTwoRows(),
    watch: () => this.#watch([]),
    'lose the first visible rows': async () =>
      this.#watch((await this.#seen()).slice(0, 3).map(({ row }) => row)),
    'lose all visible rows': () => this.#loseView(),
    'lose the row of the cursor': () => this.#loseCursor(),
    'move with the arrow keys': () => this.#moveWithKeys(),
    'scroll away from the cursor': () => this.#scrollAway(),
    'select a range': () => this.#selectRange(),
  };

  async #editTwoRows(): Promise<void> {
    const user = this.#user;
    const name = await this.#openCell();
    await this.#type(name);
    const before = await this.#seen();
    if (user.chance(0.7)) await this.#leave();
    await this.#disturb();
    await this.#expectWaiting();
    const key = user.pick(['Enter', 'Enter', 'Tab', 'ArrowDown', 'ArrowUp']);
    await user.key(key);
    // Otherwise, the rows change while the next word is typed.
    if (user.chance(0.6)) await this.#settle();
    await this.#type(this.#folder.after(name, key === 'ArrowUp' ? -1 : 1));
    await user.key('Enter');
    await this.#settle();
    await this.#expectInPlace(before);
  }

  async #watch(deleted: readonly string[]): Promise<void> {
    const before = await this.#seen();
    const isPointing = this.#user.chance(0.5);
    if (isPointing) await this.#point();
    else await this.#leave();
    await this.#disturb(deleted);
    if (isPointing) {
      await this.#expectWaiting();
      await this.#expectInPlace(before);
    }
    await this.#settle();
    await this.#expectInPlace(before.filter(({ row }) => !deleted.includes(row)));
  }

  async #loseView(): Promise<void> {
    const { row: top } = (await this.#seen())[0]!;
    const next = this.#folder.after(top, 131);
    await this.#leave();
    await this.#disturb(this.#folder.around(top, 120, 130), HUNDREDS);
    if (this.#isSearch) await this.#user.press(this.#page.getByRole('button', { name: 'Search again' }));
    await this.#settle();
    await expect
      .poll(async () => (await this.#seen()).slice(0, 2).map(({ row }) => row), 'the first rows')
      .toContain(next);
  }

  /** The text was meant for the deleted znode, so it must go nowhere. */
  async #loseCursor(): Promise<void> {
    const name = await this.#putCursor();
    const next = this.#folder.after(name, 1);
    await this.#disturb([name]);
    await this.#settle();
    await expect(this.#row(next), 'the cursor').toHaveAttribute('data-cursor', 'true');
    await this.#page.keyboard.type('stray');
    await expect(this.#grid.locator('textarea'), 'open cells').toHaveCount(0);
  }

  async #moveWithKeys(): Promise<void> {
    let name = await this.#putCursor();
    await this.#disturb();
    // Keep pressing keys until the table has changed beneath them.
    for (let press = 0; press < 2 || !(await this.#isCurrent()); press += 1) {
      const by = press % 3 === 2 ? -1 : 1;
      await this.#page.keyboard.press(by > 0 ? 'ArrowDown' : 'ArrowUp', { delay: press < 60 ? 30 : 1_000 });
      name = this.#folder.after(name, by);
    }
    await this.#type(name);
    await this.#user.key('Enter');
  }

  async #scrollAway(): Promise<void> {
    const name = await this.#putCursor();
    await this.#wheelTo(this.#folder.after(name, this.#user.pick([-300, 300])));
    await this.#watch([]);
    await this.#type(name);
    await this.#user.key('Enter');
  }

  async #selectRange(): Promise<void> {
    const name = await this.#putCursor();
    const selected = this.#grid.locator('[aria-selected=true] th');
    await this.#user.key('Shift+ArrowDown');
    await expect(selected).toHaveCount(2);
    await this.#disturb();
    await this.#settle();
    await this.#user.key('Shift+ArrowDown');
    await expect(selected, 'the selection').toContainText(this.#folder.around(name, 0, 2));
    await expect(selected, 'the selection').toHaveCount(3);
    await this.#user.key('Escape');
    await expect(selected).toHaveCount(0);
  }

  /** Saves while other rows are waiting, which the save then shows. */
  async #save(): Promise<void> {
    const before = await this.#seen();
    await this.#point();
    await this.#disturb();
    await this.#expectWaiting();
    await this.#user.key('Control+s');
    const review = this.#page.getByRole('dialog');
    // In direct mode, only a change that is out of view needs the review.
    if ([...this.#unsaved.keys()].some((name) => !before.some(({ row }) => row === name)))
      await this.#user.press(review.getByRole('button', { name: /^Save/, disabled: false }));
    await this.#folder.expectSaved(this.#unsaved);
    await expect(this.#page.getByTestId('edits')).toHaveCount(0);
    await this.#settle();
    await this.#expectInPlace(before);
  }

  /** Creates or deletes earlier rows, or does both. The number of rows always changes. */
  async #disturb(
    alsoDeleted: readonly string[] = [],
    sizes = this.#isSearch ? FEW : HUNDREDS,
  ): Promise<void> {
    const amounts = [...sizes];
    const kind = this.#user.pick(['create', 'delete', 'both']);
    const created = kind === 'delete' ? 0 : this.#user.take(amounts);
    const deleted = kind === 'create' ? 0 : this.#user.take(amounts);
    this.#user.log.push(`(+${created} -${deleted})`);
    const folder = this.#folder;
    if (this.#isSearch) await delay(1_000);
    await folder.write(folder.newNames(created), [...folder.firstNames(deleted), ...alsoDeleted]);
  }

  /** Clicks a value away from the edges of the view, and returns the name of its znode. */
  async #openCell(): Promise<string> {
    const { row } = this.#user.pick((await this.#seen()).slice(2, -6));
    await this.#user.pressAny(this.#row(row).locator('[data-editable=true]'));
    await expect(this.#row(row).locator('textarea')).toBeFocused();
    return row;
  }

  /** Leaves the cursor on a value without an open cell, and the pointer off the table. */
  async #putCursor(): Promise<string> {
    const name = await this.#openCell();
    await this.#user.key('Escape');
    await this.#leave();
    return name;
  }

  async #type(name: string): Promise<void> {
    const word = `${COMMON_WORD}${this.#unsaved.size}`;
    this.#user.log.push(`type at ${name}`);
    await this.#page.keyboard.type(word);
    this.#unsaved.set(name, word);
    expect(await readDrafts(this.#page), 'the drafts').toEqual(Object.fromEntries(this.#unsaved));
    await expect(this.#row(name).locator('textarea'), 'the open cell').toBeInViewport();
  }

  async #wheelTo(name: string): Promise<void> {
    const index = this.#folder.firstNames(Infinity).findIndex((each) => each >= name);
    const scrollTop = () => this.#grid.locator('..').evaluate((box) => box.scrollTop);
    await this.#point();
    await this.#page.mouse.wheel(0, index * ROW_PX - (await scrollTop()));
    await expect.poll(async () => Math.abs((await scrollTop()) - index * ROW_PX)).toBeLessThan(3);
    await this.#grid.locator(`[data-index="${index}"] [data-editable=true]`).waitFor();
    await expect(this.#grid.locator('tbody td[colspan], em[data-text]'), 'unread rows').toHaveCount(0);
  }

  async #point(): Promise<void> {
    const { x, y } = this.#user.pick(await visibleControls(this.#grid.locator('tbody input')));
    await this.#page.mouse.move(x, y, { steps: 2 });
  }

  #leave(): Promise<void> {
    return this.#page.mouse.move(0, 0);
  }

  /** Waits until the page knows of all changes, although the table may still hold its order. */
  async #expectWaiting(): Promise<void> {
    const count = this.#page.getByTestId('children-count').or(this.#page.getByTestId('matches'));
    await expect(count.first()).toContainText(this.#folder.count.toLocaleString('en-US'));
  }

  async #isCurrent(): Promise<boolean> {
    return (await this.#grid.getAttribute('aria-rowcount')) === String(this.#folder.count + 1);
  }

  /** Takes the pointer off the table, and waits until it shows all changes. */
  async #settle(): Promise<void> {
    await this.#leave();
    await expect
      .poll(() => this.#isCurrent(), { message: 'the table is current', intervals: [50] })
      .toBe(true);
  }

  async #seen(): Promise<SeenRow[]> {
    const controls = await visibleControls(this.#grid.locator('tbody input'));
    return controls.map(({ row, y }) => ({ row, y }));
  }

  /** Does not wait, because rows that return after a moment have jumped too. The Save bar may cover the last rows. */
  async #expectInPlace(before: readonly SeenRow[]): Promise<void> {
    expect(await this.#seen(), 'the visible rows').toEqual(expect.arrayContaining(before.slice(0, -3)));
  }

  #row(name: string): Locator {
    return this.#grid.locator(`[data-child="${name}"], [data-result$="/${name}"]`);
  }
}
