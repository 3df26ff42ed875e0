import { setTimeout as delay } from 'node:timers/promises';
import { type CDPSession, expect, type Locator, type Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { visibleControls } from '../real-input.ts';
import { editor, row } from '../vivarium.ts';
import type { CrowdedFolder } from './crowded-folder.ts';
import { RandomUser } from './random-user.ts';
import { readDrafts } from './screen.ts';

/** Sorts after the crowded folder. */
const FOLDER = '/values';
const NAMES = ['api', 'db', 'cache', 'queue'];
/** Outside a field, most of these letters are shortcuts. */
const WORDS = ['gateway', 'gh', 'ge?', 'gt/x'];
const BUSY_ROWS = 300;
const STEPS = 4;

/** Is too long for a table or the stream, and leaves most of the editor empty. */
const valueOfName = (name: string): string => `${name}=${'x'.repeat(60)}\n`.repeat(4).trim();

export async function createHastyTree(client: ZooKeeper): Promise<void> {
  await client.create(FOLDER);
  for (const name of NAMES) await client.create(`${FOLDER}/${name}`, valueOfName(name));
}

/**
 * A random walk of a user who never waits for the page, on a link and a CPU whose speed depends on the seed. Typed text
 * must reach the clicked place, and each list must keep its rows.
 */
export class HastyWalk {
  readonly #page: Page;
  readonly #url: string;
  readonly #folder: CrowdedFolder;
  readonly #seed: number;
  readonly #user: RandomUser;
  #devTools!: CDPSession;

  constructor(page: Page, url: string, folder: CrowdedFolder, seed: number) {
    this.#page = page;
    this.#url = url;
    this.#folder = folder;
    this.#seed = seed;
    this.#user = new RandomUser(page, seed);
  }

  async run(): Promise<void> {
    const [page, user] = [this.#page, this.#user];
    const [latency, rate] = [user.pick([0, 0, 30, 150]), user.pick([1, 1, 4])];
    await page.goto(`${this.#url}/tree`);
    await page.evaluate(() => sessionStorage.clear());
    await this.#folder.reset();
    this.#devTools = await page.context().newCDPSession(page);
    const left = Object.keys(this.#steps);
    try {
      await page.goto(`${this.#url}/tree`);
      await page.route('**/api/**', (route) => delay(latency).then(() => route.continue()));
      await this.#devTools.send('Emulation.setCPUThrottlingRate', { rate });
      for (let step = 0; step < STEPS; step += 1) {
        const name = user.take(left);
        user.log.push(name);
        await this.#steps[name]!();
      }
    } catch (cause) {
      const setting = `seed ${this.#seed} (${latency} ms, CPU / ${rate})`;
      throw new Error(`${setting}, after ${user.log.join('; ')}: ${(cause as Error).message}`, { cause });
    } finally {
      await page.unrouteAll({ behavior: 'ignoreErrors' });
      await this.#devTools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
      await this.#devTools.detach();
    }
  }

  readonly #steps: Readonly<Record<string, () => Promise<void>>> = {
    'tap, click and type': async () => {
      for (let round = 0; round < 3; round += 1) {
        const word = this.#user.pick(WORDS);
        await this.#tapAndEnter(word, () => this.#page.keyboard.type(word));
      }
    },
    'tap, click and compose': () => this.#tapAndEnter('你', () => this.#compose()),
    'watch a busy folder in the tree': () => this.#watchTree(),
    'go back to a busy folder in the tree': () => this.#returnToTree(),
    'go back to a busy table': () => this.#returnToTable(() => this.#openRowAndGoBack()),
    'change the tab of a busy table': () => this.#returnToTable(() => this.#visitStat()),
    'follow a link below a long folder': () => this.#followLink(),
  };

  /** Taps a znode and clicks below its text without a pause, and expects the input at the end of that value. */
  async #tapAndEnter(expected: string, enter: () => Promise<void>): Promise<void> {
    const page = this.#page;
    const names = [...NAMES];
    const [first, next] = [this.#user.take(names), this.#user.take(names)];
    await this.#go({ path: `${FOLDER}/${first}` });
    await expect(editor(page)).toContainText(`${first}=`);
    await this.#collapseCrowd();
    await row(page, `${FOLDER}/${next}`).scrollIntoViewIfNeeded();
    const [target] = await visibleControls(row(page, `${FOLDER}/${next}`));
    const frame = await page.locator('.cm-editor').boundingBox();
    const [x, y] = [frame!.x + frame!.width / 2, frame!.y + frame!.height - 20];
    const mouse = (type: 'mousePressed' | 'mouseReleased', at: { x: number; y: number }) =>
      this.#devTools.send('Input.dispatchMouseEvent', {
        type,
        x: at.x,
        y: at.y,
        button: 'left',
        clickCount: 1,
      });
    // Playwright's own mouse waits for the page after each event.
    await Promise.all(
      [target!, { x, y }].flatMap((at) => [mouse('mousePressed', at), mouse('mouseReleased', at)]),
    );
    await enter();
    await expect.poll(() => readDrafts(page), 'the drafts').toEqual({ [next]: valueOfName(next) + expected });
    expect(new URL(page.url()).searchParams.get('path')).toBe(`${FOLDER}/${next}`);
    await this.#user.press(page.getByTestId('edits').getByRole('button', { name: 'Discard' }));
    await expect.poll(() => readDrafts(page), 'the drafts').toEqual({});
  }

  async #compose(): Promise<void> {
    for (const text of ['n', 'ni']) {
      const caret = { selectionStart: text.length, selectionEnd: text.length };
      await this.#devTools.send('Input.imeSetComposition', { text, ...caret });
    }
    await expect(editor(this.#page)).toBeAttached();
    await delay(300);
    await this.#devTools.send('Input.insertText', { text: '你' });
  }

  async #collapseCrowd(): Promise<void> {
    const toggle = row(this.#page, this.#folder.path).and(this.#page.locator('[aria-expanded=true]'));
    await this.#page.getByRole('tree').evaluate((tree) => tree.scrollTo({ top: 0 }));
    await row(this.#page, this.#folder.path).waitFor();
    if ((await toggle.count()) > 0) await this.#user.press(toggle.locator('[data-open]'));
    await row(this.#page, FOLDER).waitFor();
  }

  async #watchTree(): Promise<void> {
    const [page, folder] = [this.#page, this.#folder];
    const path = `${folder.path}/n0${this.#user.pick([1_200, 2_600, 4_400])}`;
    await this.#go({ path });
    await expect(row(page, path)).toBeInViewport();
    await page.mouse.move(0, 0);
    const place = async () => (await row(page, path).boundingBox())?.y;
    const height = () => page.getByRole('tree').evaluate((tree) => tree.scrollHeight);
    await expect(page.getByRole('tree')).not.toContainText('Loading');
    await delay(400);
    const [before, heightBefore] = [await place(), await height()];
    const names = folder.newNames(BUSY_ROWS);
    await folder.write(names, []);
    await expect.poll(height).toBeGreaterThanOrEqual(heightBefore + BUSY_ROWS * 20);
    expect(await place(), 'the open row after the creates').toBe(before);
    await folder.write([], names);
    await expect.poll(height).toBeLessThanOrEqual(heightBefore);
    await expect(row(page, path)).toBeInViewport();
    expect(await place(), 'the open row after the deletes').toBe(before);
  }

  /** Opens a child far below its open folder, and expects the same rows after Back, although earlier ones are gone. */
  async #returnToTree(): Promise<void> {
    const [page, folder] = [this.#page, this.#folder];
    const tree = page.getByRole('tree');
    const rows = tree.getByRole('treeitem');
    const middleRows = async () =>
      (await visibleControls(rows)).slice(6, 9).map(({ label, y }) => [/n\d{5}/.exec(label)?.[0], y]);
    await page.goto(`${this.#url}/tree?path=${folder.path}`);
    await this.#collapseCrowd();
    await this.#user.press(row(page, folder.path).locator('[data-open]'));
    await row(page, `${folder.path}/${folder.firstNames(1)[0]}`).waitFor();
    const index = this.#user.pick([340, 400, 450]);
    await page.mouse.wheel(0, index * 24);
    const middle = row(page, `${folder.path}/${folder.firstNames(index + 8).at(-1)}`);
    await expect(middle).toBeInViewport();
    await delay(400);
    const before = await middleRows();
    expect(before.filter(([name]) => name)).toHaveLength(3);
    await this.#user.press(middle);
    await expect(editor(page)).toBeVisible();
    if (this.#user.chance(0.5)) await page.mouse.wheel(0, -200 * 24);
    else await Promise.all(Array.from({ length: 60 }, () => page.keyboard.press('ArrowDown')));
    await page.mouse.move(0, 0);
    const height = () => tree.evaluate(({ scrollHeight }) => scrollHeight);
    const heightBefore = await height();
    await folder.write([], folder.firstNames(BUSY_ROWS / 3));
    await expect.poll(height).not.toBe(heightBefore);
    await page.goBack();
    await expect(page.getByTestId('node-path')).toHaveText(folder.path);
    await delay(400);
    await expect.poll(middleRows, 'the rows of the tree').toEqual(before);
  }

  /** Leaves the middle of the table while earlier rows are deleted, and expects the same rows on returning. */
  async #returnToTable(leave: () => Promise<() => Promise<unknown>>): Promise<void> {
    const [page, folder] = [this.#page, this.#folder];
    const grid = page.locator('[data-sheet] table');
    const expectCurrent = () => expect(grid).toHaveAttribute('aria-rowcount', String(folder.count + 1));
    await this.#go({ path: folder.path, tab: 'children' });
    await page.mouse.move(0, 0);
    await expectCurrent();
    await this.#user.pressAny(grid.locator('tbody td:last-child'));
    const index = this.#user.pick([1_500, 2_345, 3_000]);
    const box = grid.locator('..');
    await page.mouse.wheel(0, index * 28 - (await box.evaluate(({ scrollTop }) => scrollTop)));
    await expect(grid.locator(`[data-index="${index + 1}"] [data-editable=true]`)).toBeInViewport();
    const before = await firstRows(grid);
    const goBack = await leave();
    await folder.write([], folder.firstNames(BUSY_ROWS));
    await page.mouse.move(0, 0);
    await goBack();
    await expectCurrent();
    await expect.poll(() => firstRows(grid), 'the first rows').toEqual(before);
  }

  async #openRowAndGoBack(): Promise<() => Promise<unknown>> {
    await this.#user.pressAny(this.#page.locator('[data-sheet] tbody th button'));
    await expect(editor(this.#page)).toBeVisible();
    return () => this.#page.goBack();
  }

  async #visitStat(): Promise<() => Promise<unknown>> {
    const tab = (name: RegExp) => this.#user.press(this.#page.getByRole('tab', { name }));
    await tab(/^Stat/);
    await expect(this.#page.getByTestId('children')).toBeHidden();
    return async () => {
      await tab(/^Children/);
      await this.#page.mouse.move(0, 0);
    };
  }

  async #followLink(): Promise<void> {
    const [page, path] = [this.#page, `${FOLDER}/${this.#user.pick(NAMES)}`];
    const inside = `${this.#folder.path}/${this.#folder.firstNames(1)[0]}`;
    await this.#go({ path: inside });
    await expect(row(page, inside)).toBeInViewport();
    if (this.#user.chance(0.5)) await page.goto(`${this.#url}/tree?path=${path}`);
    else await this.#go({ path });
    await expect(row(page, path)).toBeInViewport();
    await expect(page.getByRole('tree')).not.toContainText('Loading');
    // The row must also stay, although the end of the folder's loaded children is now in view.
    await delay(1_000);
    await expect(row(page, path)).toBeInViewport({ timeout: 1 });
  }

  /** Follows a link within the page, as from the palette. */
  async #go(search: Record<string, string>): Promise<void> {
    await this.#page.getByRole('tree').blur();
    const url = `${this.#url}/tree?${new URLSearchParams(search)}`;
    await this.#page.evaluate((to) => history.pushState({}, '', to), url);
  }
}

async function firstRows(grid: Locator): Promise<string[]> {
  return (await visibleControls(grid.locator('tbody input'))).slice(0, 3).map((each) => each.row);
}
