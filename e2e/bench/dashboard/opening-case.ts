import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from 'playwright';
import { Relay } from '../../harness/relay.ts';
import { DAILY_TREE } from '../daily-tree.ts';
import type { ComparedCase, Comparison, Note } from './comparison.ts';
import { compareOnDailyTree } from './daily-comparison.ts';
import { clickToPaint, metered } from './stage.ts';
import { rowOf } from './tree-cases.ts';

const ROUND_TRIP_MS = 150;
const BYTES_PER_SECOND = 625_000;
/** Time that the user looks at the tree, at a value, and at an edit of it, ms. */
const PAUSES_MS = { tree: 1_000, value: 250, edit: 500 };
/** Time for which a finger holds the mouse button, ms. */
const PRESS_MS = 80;
/** Repeat interval of a held key, ms. */
const KEY_MS = 33;
const { root: FOLDER, count: COUNT } = DAILY_TREE.config;
const CONFIRM = 'dialog[open]:has([data-change]) [data-main]:enabled';
/** The bar stays until the server has confirmed the write. */
const SAVED = 'body:not(:has(dialog[open], #save-all))';
const AWAY = `${ROUND_TRIP_MS} ms away`;

// The goals are ratios to 2cf05d93.
const FIRST = { name: 'open the first znode', ratioMax: 0.6 };
const NEXT = { name: 'open the next znode', ratioMax: 0.7 };
const SAVE = { name: 'save a value, including its review', ratioMax: 0.8 };
const FAR_FIRST = { name: `${FIRST.name}, ${AWAY}`, ratioMax: null };
const FAR_RETURN = { name: `return visit to the rows of Tree, ${AWAY}`, ratioMax: 0.7 };
const PRESSED = {
  name: `${NEXT.name}, less the ${PRESS_MS} ms for which the button is down`,
  ratioMax: null,
};
const FAR_PRESSED = { name: `${PRESSED.name}, ${AWAY}`, ratioMax: null };
const HELD = { name: 'from the last repeat of a held arrow key to its value', ratioMax: null };

const listed = (of: ComparedCase): ComparedCase => ({
  ratioMax: null,
  name: `${of.name}, after a table has shown its value`,
});
const LISTED = { first: listed(FIRST), next: listed(NEXT), farFirst: listed(FAR_FIRST) };

/** Measures opening and saving small znodes of a large tree on Apache's server, from a browser that is near and one that is far. */
export async function measureOpening(browser: Browser, comparison: Comparison): Promise<void> {
  await compareOnDailyTree(comparison, async (vivarium, note) => {
    const port = Number(new URL(vivarium.url).port);
    const network = await Relay.before(port, { bytesPerSecond: BYTES_PER_SECOND });
    network.latencyMs = ROUND_TRIP_MS;
    const context = await metered(browser);
    try {
      const page = await context.newPage();
      await vivarium.open(page, '/favicon.svg');
      const tree = new URL(await vivarium.pageUrl('/c/local/tree'));
      await measureNear(new Visit(page, tree.href, note));
      await measureFar(new Visit(page, `http://${network.address}${tree.pathname}`, note));
    } finally {
      await context.close();
      await network.close();
    }
  });
}

async function measureNear(visit: Visit): Promise<void> {
  await visit.openFolder();
  await visit.click(LISTED.first, 0);
  for (const at of [1, 2, 3]) await visit.click(LISTED.next, at);
  await visit.load('/');
  await delay(PAUSES_MS.tree);
  await visit.click(FIRST, 4);
  for (const at of [3, 2, 1]) await visit.click(NEXT, at);
  await visit.holdArrowKey(HELD);
  for (const at of [18, 17, 16]) await visit.click(PRESSED, at, PRESS_MS);
  for (const digit of '123') await visit.save(SAVE, digit);
}

async function measureFar(visit: Visit): Promise<void> {
  await visit.openFolder();
  await visit.click(LISTED.farFirst, 0);
  await visit.load('/', FAR_RETURN);
  await delay(PAUSES_MS.tree);
  await visit.click(FAR_FIRST, 1);
  await visit.click(FAR_PRESSED, 2, PRESS_MS);
}

const pathOf = (at: number): string => `${FOLDER}/service-${at}`;
const nowMs = (): number => performance.timeOrigin + performance.now();

/** Returns the selector and the beginning of a formatted value. A text area shows it until the editor has loaded. */
const shownValue = (at: number): [string, string] => ['#editor', `{  "name": "service-${at}"`];

/** One user's steps on the page Tree. */
class Visit {
  readonly #page: Page;
  readonly #treeUrl: string;
  readonly #note: Note;

  constructor(page: Page, treeUrl: string, note: Note) {
    this.#page = page;
    this.#treeUrl = treeUrl;
    this.#note = note;
  }

  async load(path: string, of?: ComparedCase): Promise<void> {
    await this.#page.goto('about:blank');
    const startedMs = nowMs();
    await this.#page.goto(`${this.#treeUrl}?path=${path}`, { waitUntil: 'commit' });
    const paintedMs = await this.#painted(rowOf('/app'));
    if (of !== undefined) this.#note(of, paintedMs - startedMs);
  }

  /** Opens the address of the folder, which shows its table, and expands its row. */
  async openFolder(): Promise<void> {
    await this.load(FOLDER);
    await this.#page.locator(`${rowOf(FOLDER)} [data-open]`).click();
    for (const selector of [rowOf(pathOf(0)), '[data-child]']) await this.#painted(selector);
    await delay(PAUSES_MS.tree);
  }

  async click(of: ComparedCase, at: number, pressMs = 0): Promise<void> {
    const row = this.#page.locator(rowOf(pathOf(at)));
    this.#note(of, (await clickToPaint(this.#page, row, ...shownValue(at), pressMs)) - pressMs);
    await delay(PAUSES_MS.value);
  }

  /** Appends a digit to the last number of the open value, and adds up the two clicks that save it. */
  async save(of: ComparedCase, digit: string): Promise<void> {
    const page = this.#page;
    await page.locator('.cm-content').click();
    for (const key of ['Control+End', 'ArrowUp', 'End', digit]) await page.keyboard.press(key);
    await delay(PAUSES_MS.edit);
    const reviewMs = await clickToPaint(page, page.locator('#save-all'), CONFIRM);
    await delay(PAUSES_MS.value);
    this.#note(of, reviewMs + (await clickToPaint(page, page.locator(CONFIRM), SAVED)));
    await delay(PAUSES_MS.value);
  }

  /** Moves from the second znode to the last. Like a keyboard, it does not wait for the page. */
  async holdArrowKey(of: ComparedCase): Promise<void> {
    const painted = this.#painted(...shownValue(COUNT - 1));
    const repeats: Promise<void>[] = [];
    while (repeats.length < COUNT - 2) {
      await delay(KEY_MS);
      repeats.push(this.#page.keyboard.down('ArrowDown'));
    }
    const releasedMs = nowMs();
    await Promise.all([...repeats, this.#page.keyboard.up('ArrowDown')]);
    this.#note(of, (await painted) - releasedMs);
  }

  #painted(...selectorAndText: string[]): Promise<number> {
    return this.#page.evaluate(`meter.painted(...${JSON.stringify(selectorAndText)})`);
  }
}
