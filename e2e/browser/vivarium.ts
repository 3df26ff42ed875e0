import { expect, type Locator, type Page } from '@playwright/test';
import { OPEN_ACL, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { ConnectionView } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';
import { Vivarium } from '../harness/vivarium-up.ts';
import { test as base } from './reused-page.ts';

export { Vivarium };

const AT_ONCE = 500;

interface Worker {
  readonly vivarium: Vivarium;
}

interface Each {
  /** A client with its own session, independent of the page. */
  readonly other: ZooKeeper;
  /** Deletes all znodes that a test has left, so that the next test starts with an empty tree. */
  readonly tidied: undefined;
  /** Collects cross-origin requests, uncaught errors and CSP violations, so a test can assert there are none. */
  readonly strays: string[];
}

/**
 * Playwright's `test` with our fixtures. The tests of a worker share one `vivarium up`. Each test uses its own znodes,
 * which are deleted afterwards.
 */
export const test = base.extend<Each, Worker>({
  vivarium: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the names of the fixtures used here.
    async ({}, use) => {
      const vivarium = await Vivarium.start();
      await use(vivarium);
      await vivarium.discard();
    },
    { scope: 'worker' },
  ],
  other: async ({ vivarium }, use) => {
    const client = await vivarium.client();
    await use(client);
    await client.close();
  },
  tidied: [
    async ({ vivarium }, use, info) => {
      await use(undefined);
      // After a failure, the next test gets a fresh `vivarium up`, so there is nothing to delete.
      if (info.status !== info.expectedStatus) return;
      const client = await vivarium.client();
      await uprootBelow(client, '/');
      await client.close();
    },
    { auto: true },
  ],
  strays: async ({ page, vivarium }, use) => {
    const strays: string[] = [];
    page.on('request', (request) => {
      const { origin, protocol } = new URL(request.url());
      if (origin !== vivarium.origin && protocol !== 'data:') strays.push(`request to ${request.url()}`);
    });
    page.on('pageerror', (error) => strays.push(`error: ${error.message}`));
    page.on('console', (message) => {
      if (/Content Security Policy|Trusted/i.test(message.text())) strays.push(message.text());
    });
    await use(strays);
  },
});

export { expect };

/** Deletes everything below a path except ZooKeeper's own nodes. */
async function uprootBelow(client: ZooKeeper, path: string): Promise<void> {
  const { children } = await withRetry(() => client.getChildren(path));
  const paths = children
    .map((name) => `${path === '/' ? '' : path}/${name}`)
    .filter((child) => child !== '/zookeeper');
  for (let from = 0; from < paths.length; from += AT_ONCE)
    await Promise.all(paths.slice(from, from + AT_ONCE).map((child) => uproot(client, child)));
}

async function uproot(client: ZooKeeper, path: string): Promise<void> {
  const failed = await tryToDelete(client, path);
  if (failed === 'NOAUTH' && (await openedToAll(client, parentOf(path)))) await uproot(client, path);
  if (failed !== 'NOTEMPTY') return;
  await uprootBelow(client, path);
  await tryToDelete(client, path);
}

/** Gives a node the open ACL, so that its children can be deleted. Returns false if the ACL cannot be changed. */
async function openedToAll(client: ZooKeeper, path: string): Promise<boolean> {
  return withRetry(() => client.setACL(path, OPEN_ACL)).then(
    () => true,
    () => false,
  );
}

/** Deletes a node; returns the code of its error, or null. */
async function tryToDelete(client: ZooKeeper, path: string): Promise<string | null> {
  try {
    await withRetry(() => client.delete(path));
    return null;
  } catch (error) {
    return error instanceof ZooKeeperError ? error.codeName : String(error);
  }
}

/** Retries a request on connection loss, which can follow a test that stopped members. */
async function withRetry<T>(request: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || error.codeName !== 'CONNECTIONLOSS') throw error;
    }
  }
}

/** Waits until the observer tap receives transactions, so that all later writes are recorded. */
export async function recording(vivarium: Vivarium): Promise<void> {
  const streaming = async () => {
    const answer = await fetch(`${vivarium.origin}/api/connections`, {
      headers: { cookie: vivarium.cookieHeader() },
    });
    return ((await answer.json()) as ConnectionView).replica?.streaming;
  };
  await expect.poll(streaming).toBe(true);
}

/** The row of a znode in the tree. */
export function row(page: Page, path: string) {
  return page.locator(`[role=treeitem][data-path=${JSON.stringify(path)}]`);
}

/** The field above the tree, which takes a name or a path. */
export function searchField(page: Page): Locator {
  return page.getByLabel('Search names, values or a path');
}

/** Returns the row of a znode in the results of a search. */
export function result(page: Page, path: string): Locator {
  return page.locator(`[data-result=${JSON.stringify(path)}]`);
}

/** Clicks the button with exactly this name. */
export function press(within: Page | Locator, name: string | RegExp): Promise<void> {
  return within.getByRole('button', { name, exact: true }).click();
}

/** Confirms a member action such as Kill. If the action stops all writes, ticks the dialog's checkbox first. */
export async function confirm(page: Page, stopsWrites = false): Promise<void> {
  const dialog = page.getByRole('dialog');
  if (stopsWrites) await dialog.getByRole('checkbox', { name: 'Yes, stop all writes' }).check();
  await dialog.getByRole('button').last().click();
  await expect(dialog).toHaveCount(0);
}

/** Locates the data editor of a znode. The locator matches only after the editor's JavaScript has loaded. */
export function editor(page: Page) {
  return page.locator('.cm-content[aria-label="Znode data, editable"]');
}

/**
 * Makes toasts, and notices in the tab title, stay for ten minutes. They normally disappear after 6 to 15 s, which can
 * be too short on a busy machine. Call this before the page is opened.
 */
export async function keepMessages(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const wait = window.setTimeout.bind(window);
    const isMessage = (ms: unknown) => ms === 6_000 || ms === 10_000 || ms === 15_000;
    const patient = (run: TimerHandler, ms?: number, ...more: unknown[]) =>
      wait(run, isMessage(ms) ? 600_000 : ms, ...more);
    Object.assign(window, { setTimeout: patient });
  });
}

/** Types a command into the command palette, waits until it is selected, and runs it. */
export async function runCommand(page: Page, text: string): Promise<void> {
  await page.keyboard.press('Control+k');
  const palette = page.getByRole('dialog', { name: 'Search and commands' });
  await palette.getByRole('combobox').fill(text);
  await expect(palette.getByRole('option', { selected: true })).toContainText(new RegExp(`^${text}`, 'i'));
  await page.keyboard.press('Enter');
}

/**
 * Presses a key sequence, such as the shortcut G T. All events get the same timestamp, because on a busy machine the
 * second key could arrive too late to count as part of the sequence.
 */
export async function pressAtOnce(page: Page, keys: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const timestamp = Date.now() / 1_000;
  for (const key of keys) {
    await session.send('Input.dispatchKeyEvent', { type: 'keyDown', key, text: key, timestamp });
    await session.send('Input.dispatchKeyEvent', { type: 'keyUp', key, timestamp });
  }
  await session.detach();
}

/** Waits until the element's text matches `pattern`, and returns the match. */
export async function found(text: Locator, pattern: RegExp): Promise<string> {
  let match = '';
  await expect
    .poll(async () => {
      match = pattern.exec((await text.textContent()) ?? '')?.[0] ?? '';
      return match;
    })
    .not.toBe('');
  return match;
}

export function treeUrl(path: string, more = ''): string {
  return `/c/local/tree?path=${encodeURIComponent(path)}${more}`;
}

/** Counts the visible elements in amber, the colour that marks the leader. */
export function amber(page: Page, selector: string): Promise<number> {
  return page.evaluate((among) => {
    const probe = document.createElement('i');
    probe.style.color = 'light-dark(#ab7a08, #f0b44c)';
    document.body.append(probe);
    const leader = getComputedStyle(probe).color;
    probe.remove();
    return [...document.querySelectorAll(among)].filter((element) => {
      const { color, backgroundColor, fill, stroke } = getComputedStyle(element);
      return element.checkVisibility() && [color, backgroundColor, fill, stroke].includes(leader);
    }).length;
  }, selector);
}
