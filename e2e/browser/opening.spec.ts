import type { Page } from '@playwright/test';
import { pressOn } from './real-input.ts';
import { editor, expect, row, test, treeUrl } from './vivarium.ts';

const NAMES = ['a', 'b', 'c'];
/** Neither a table nor the stream carries a value of this size, so only its own read can show it. */
const textOf = (name: string): string => `value of ${name}\n${'filler\n'.repeat(20_000)}`;

test.beforeEach(async ({ page, vivarium, other }) => {
  await other.create('/o');
  for (const name of NAMES) await other.create(`/o/${name}`, textOf(name));
  await vivarium.open(page, treeUrl('/o/a'));
  await expect(editor(page)).toContainText('value of a');
});

/** Holds back the reads of a znode until the returned function is called. */
async function holdReads(page: Page, path: string): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(
    ({ pathname, searchParams }) => pathname.endsWith('/tree/node') && searchParams.get('path') === path,
    (route) => released.then(() => route.continue()),
  );
  return release;
}

/** Returns a function that lists each pair of a path and a value that the page has held together. */
async function recordShown(page: Page): Promise<() => Promise<string[]>> {
  const pairs = await page.evaluateHandle(() => {
    const seen = new Set<string>();
    new MutationObserver(() => {
      const path = document.querySelector('[data-testid=node-path]')?.textContent;
      const value = /value of \w/.exec(document.querySelector('[role=tabpanel]')?.textContent ?? '');
      if (value !== null) seen.add(`${path}: ${value[0]}`);
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  return () => pairs.evaluate((seen) => [...seen].sort());
}

test('the tabs and the frame of the editor stay in place while a value loads @ci', async ({
  page,
  other,
}) => {
  // The Watches tab depends on a request of its own.
  await other.addWatch('/o', 'persistentRecursive');
  await page.reload();
  await expect(page.getByRole('tab', { name: 'Watches' })).toBeVisible();
  await expect(editor(page)).toContainText('value of a');
  const tabs = await page.getByRole('tablist').elementHandle();
  const frames = page.locator('[role=tabpanel] div:has(> div > .cm-editor, > p.note)');
  for (const [name, viewport] of [
    ['b', { width: 1_366, height: 650 }],
    ['c', { width: 1_920, height: 1_080 }],
  ] as const) {
    await page.setViewportSize(viewport);
    const places = async () => [await tabs?.boundingBox(), await frames.last().boundingBox()];
    const before = await places();
    const release = await holdReads(page, `/o/${name}`);
    await pressOn(row(page, `/o/${name}`));
    await expect(page.getByRole('tabpanel')).toHaveText('Loading znode…', { useInnerText: true });
    expect(await places()).toEqual(before);
    release();
    await expect(editor(page)).toContainText(`value of ${name}`);
    expect(await places()).toEqual(before);
  }
});

test('overlapping clicks show each value under its own path, and keys reach only its draft @ci', async ({
  page,
  other,
}) => {
  const shown = await recordShown(page);
  const [releaseB, releaseC] = [await holdReads(page, '/o/b'), await holdReads(page, '/o/c')];
  const typeAtEnd = async (text: string): Promise<void> => {
    await pressOn(page.locator('.cm-line').first());
    await page.keyboard.press('End');
    await page.keyboard.type(text);
  };
  // A long text is passed on only after a pause, which the click cuts short.
  await typeAtEnd(' one');
  await pressOn(row(page, '/o/b'));
  await pressOn(row(page, '/o/c'), 0);
  await expect(page.getByTestId('node-path')).toHaveText('/o/c');
  await pressOn(page.getByText('Loading znode…'));
  await page.keyboard.press('Control+End');
  await page.keyboard.type('77');
  releaseC();
  await expect(editor(page)).toBeFocused();
  await page.keyboard.press('Control+Home');
  await expect(editor(page)).toContainText('value of c');
  await typeAtEnd(' tw');
  releaseB();
  await page.keyboard.type('o');
  await page.keyboard.press('Control+s');
  await pressOn(page.getByRole('dialog').locator('[data-main]:enabled'));
  await expect(page.getByTestId('edits')).toBeHidden();
  const stored = await Promise.all(NAMES.map((name) => other.getData(`/o/${name}`)));
  expect(stored.map(({ data }) => Buffer.from(data ?? []).toString())).toEqual([
    textOf('a one'),
    textOf('b'),
    `${textOf('c two')}77`,
  ]);
  expect(await shown()).toEqual(['/o/a: value of a', '/o/c: value of c']);
});

test('a tab that is chosen while the znode loads stays chosen, and Events follow @ci', async ({ page }) => {
  const release = await holdReads(page, '/o/b');
  await pressOn(row(page, '/o/b'));
  const children = page.getByRole('tab', { name: 'Children' });
  await pressOn(children);
  release();
  await expect(page.getByTestId('children')).toBeVisible();
  await expect(children).toBeFocused();

  const events = page.getByRole('region', { name: 'Events' }).locator('header [title]');
  await expect(events).toHaveAttribute('title', '/o');
  await holdReads(page, '/zookeeper');
  await pressOn(row(page, '/zookeeper'));
  await expect(events).toHaveAttribute('title', '/');
});

test('going back takes the focus off the previous value’s controls, and its undo steps stay behind @ci', async ({
  page,
}) => {
  await pressOn(row(page, '/o/b'));
  await expect(editor(page)).toContainText('value of b');
  await pressOn(editor(page).locator('.cm-line').first());
  await page.keyboard.type('edit');
  const format = page.getByTestId('chain').locator('select');
  await format.focus();
  const release = await holdReads(page, '/o/a');
  await page.goBack();
  await expect(page.getByRole('tree')).toBeFocused();
  await format.evaluate((select) => select.focus());
  await expect(page.getByRole('tree')).toBeFocused();
  release();
  await expect(editor(page)).toContainText('value of a');
  await pressOn(editor(page).locator('.cm-line').first());
  await page.keyboard.press('Control+z');
  await expect(editor(page).locator('.cm-line').first()).toHaveText('value of a');
  await expect(page.getByTestId('editor-state')).toHaveAttribute('data-state', 'clean');
});

test('keys typed for the end of a loading value become its draft, and those left behind can be copied @ci', async ({
  page,
  other,
}) => {
  const [releaseB, releaseC] = [await holdReads(page, '/o/b'), await holdReads(page, '/o/c')];
  const frame = page.locator('[role=tabpanel] div:has(> p.note)');
  await pressOn(row(page, '/o/b'));
  await pressOn(frame);
  await page.keyboard.type('left behind');
  await pressOn(row(page, '/o/c'));
  await expect(page.getByTestId('node-path')).toHaveText('/o/c');
  await expect(page.getByTestId('toast')).toContainText('/o/b was loading was not added: left behind');
  await pressOn(frame);
  await page.keyboard.press('Control+End');
  // Outside a field, "g h" and "?" are shortcuts.
  await page.keyboard.type('gh ?\nxy');
  await page.keyboard.press('Backspace');
  const typing = page.keyboard.type('0123456789', { delay: 30 });
  releaseC();
  await typing;
  await expect(editor(page)).toBeFocused();
  await page.keyboard.type('!');
  releaseB();
  await page.keyboard.press('Control+s');
  await pressOn(page.getByRole('dialog').locator('[data-main]:enabled'));
  await expect(page.getByTestId('edits')).toBeHidden();
  const stored = await Promise.all(NAMES.map((name) => other.getData(`/o/${name}`)));
  const added = stored.map(({ data }, at) =>
    Buffer.from(data ?? [])
      .toString()
      .replace(textOf(NAMES[at]!), ''),
  );
  expect(added).toEqual(['', '', 'gh ?\nx0123456789!']);
});

test('text typed onto lines that have not loaded is not placed, and keeps taking the keys @ci', async ({
  page,
}) => {
  const release = await holdReads(page, '/o/b');
  await pressOn(row(page, '/o/b'));
  await pressOn(page.locator('[role=tabpanel] div:has(> p.note)'));
  await page.keyboard.type('ga');
  release();
  await expect(editor(page)).toContainText('value of b');
  await page.keyboard.type('teway');
  await expect(page.getByRole('textbox', { name: /^This text was not added/ })).toHaveValue('gateway');
  await pressOn(editor(page).locator('.cm-line').first());
  await expect(page.getByTestId('toast')).toContainText('was not added: gateway');
  await expect(editor(page)).toBeFocused();
  await expect(page.getByTestId('edits')).toBeHidden();
});

test('a tap on a znode that arrives at once renders no loading state, and the next key is meant for it @ci', async ({
  page,
}) => {
  const path = page.getByTestId('node-path');
  const note = await page.evaluateHandle(() => {
    const state = { wasShown: false };
    new MutationObserver(() => {
      state.wasShown ||= document.querySelector('[data-loading]') !== null;
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    return state;
  });
  // While the clock stands still, every answer counts as immediate.
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 5_000);
  await pressOn(row(page, '/o/c'), 0);
  await expect(editor(page)).toContainText('value of c');
  expect(await note.jsonValue()).toEqual({ wasShown: false });

  await holdReads(page, '/o/a');
  await pressOn(row(page, '/o/a'), 0);
  await page.keyboard.press('ArrowDown');
  await expect(path).toHaveText('/o/b');
});

test('Enter on a znode that follows a table takes the keys to its loading value, which stays in place @ci', async ({
  page,
}) => {
  await pressOn(row(page, '/o'));
  await expect(page.getByTestId('children')).toBeVisible();
  const release = await holdReads(page, '/o/b');
  await pressOn(row(page, '/o/b'));
  await page.keyboard.press('Enter');
  await page.keyboard.press('Control+End');
  await page.keyboard.type('cab');
  const frames = page.locator('[role=tabpanel] div:has(> div > .cm-editor, > p.note)');
  const loading = await frames.last().boundingBox();
  release();
  await expect(editor(page)).toBeFocused();
  await expect(page.getByTestId('node-path')).toHaveText('/o/b');
  await expect(editor(page).locator('.cm-line').last()).toHaveText('cab');
  expect((await frames.last().boundingBox())?.y).toBe(loading?.y);
});

test('text typed into any loading tab is shown for copying, and is never a shortcut @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/far', '/far/away']) await other.create(path, 'INFO');
  await other.create('/far/away/leaf', textOf('leaf'));
  const copy = page.getByRole('textbox', { name: /^This text was not added/ });
  const clickAndType = async (release: () => void, loaded: string): Promise<void> => {
    await page.mouse.click(1_000, 500);
    await page.keyboard.type('hi');
    release();
    await expect(page.getByRole('tabpanel')).toContainText(loaded);
    await page.keyboard.type('gh');
    await expect(copy).toHaveValue('high');
    await page.keyboard.press('Escape');
    await expect(page.locator('[data-held-text]')).toHaveCount(0);
  };
  await other.setData('/o', textOf('o'));
  let release = await holdReads(page, '/o');
  await vivarium.open(page, treeUrl('/o', '&tab=children'));
  await expect(page.getByText('Loading znode…')).toBeVisible();
  await clickAndType(release, 'Name');

  const listed = Promise.withResolvers<void>();
  await page.route(/children\/listing.*far/, (route) => listed.promise.then(() => route.continue()));
  await vivarium.open(page, treeUrl('/far', '&tab=children'));
  await expect(page.getByText('Loading children…')).toBeVisible();
  await clickAndType(listed.resolve, 'away');

  // The tree has not listed this znode, so the page cannot know that it will show an editor.
  await page.route(/tree\/(children|lists)/, () => {});
  release = await holdReads(page, '/far/away/leaf');
  await vivarium.open(page, treeUrl('/far/away/leaf'));
  await expect(page.getByText('Loading znode…')).toBeVisible();
  await clickAndType(release, 'value of leaf');
});

test('text typed into a value that has arrived before the stream is not lost @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/early', 'one=1');
  const ticket = Promise.withResolvers<void>();
  await page.route(/\/ticket$/, (route) => ticket.promise.then(() => route.continue()));
  await vivarium.open(page, treeUrl('/early'));
  await expect(editor(page)).toContainText('one=1');
  await page.mouse.click(1_000, 500);
  await page.keyboard.type('g');
  ticket.resolve();
  await expect(editor(page)).toBeFocused();
  await page.keyboard.type('h');
  await expect(editor(page)).toHaveText('one=1gh');
});

/** Opens a znode whose reads are held, and moves the focus to its frame. */
async function enterLoading(page: Page, path: string): Promise<() => void> {
  const release = await holdReads(page, path);
  await pressOn(row(page, path));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('textbox', { name: 'Typed while loading' })).toBeFocused();
  return release;
}

test('Ctrl+A, typing and Ctrl+S replace and review a value that is still loading @ci', async ({
  page,
  other,
}) => {
  const release = await enterLoading(page, '/o/b');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('new');
  await expect(page.getByRole('textbox', { name: 'Typed while loading' })).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Control+s');
  await page.keyboard.press('Enter');
  release();
  await pressOn(page.getByRole('dialog').locator('[data-main]:enabled'));
  await expect(page.getByTestId('edits')).toBeHidden();
  expect(Buffer.from((await other.getData('/o/b')).data ?? []).toString()).toBe('new');
});

test('a selection that is left again replaces nothing of a loading value @ci', async ({ page }) => {
  const release = await enterLoading(page, '/o/b');
  for (const key of ['Control+End', 'x', 'Control+a', 'End', 'y']) await page.keyboard.press(key);
  release();
  await expect(editor(page).locator('.cm-line').last()).toHaveText('xy');
  await page.keyboard.press('Control+Home');
  await expect(editor(page)).toContainText('value of b');
});

test('text typed for a znode that turns out to be deleted can be copied @ci', async ({ page, other }) => {
  const release = await enterLoading(page, '/o/b');
  await page.keyboard.type('precious');
  const mayLeave = () => page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
  expect(await mayLeave()).toBe(false);
  await other.delete('/o/b');
  release();
  await expect(page.getByRole('textbox', { name: /^This text was not added/ })).toHaveValue('precious');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('toast')).toContainText(
    'What you typed while /o/b was loading was not added',
  );
  await expect(page.getByRole('button', { name: 'Copy your text' })).toBeVisible();
  expect(await mayLeave()).toBe(true);
  await expect(page.getByTestId('edits')).toBeHidden();
});

test('keys after Ctrl+S do not reach the value while the code of the review loads @ci', async ({ page }) => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/save-review-.*\.js$/, (route) => released.then(() => route.continue()));
  const line = editor(page).locator('.cm-line').first();
  await pressOn(line);
  await page.keyboard.press('End');
  await page.keyboard.type('1');
  await page.keyboard.press('Control+s');
  await page.keyboard.type('ab\nc');
  await page.keyboard.press('Escape');
  release();
  await page.keyboard.type('2');
  await expect(line).toHaveText('value of a12');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('a double click on a leaf moves no row while its children are read @ci', async ({ page }) => {
  await page.route(
    ({ searchParams }) => searchParams.get('path') === '/o/b',
    () => undefined,
  );
  const before = await row(page, '/o/c').boundingBox();
  await row(page, '/o/b').dblclick();
  await expect(row(page, '/o/b')).toHaveAttribute('aria-expanded', 'true');
  expect(await row(page, '/o/c').boundingBox()).toEqual(before);
});

test('shows what changed between the first reads and the start of the page’s code', async ({
  page,
  other,
}) => {
  const read = (route: string, path: string) =>
    page.waitForResponse((response) =>
      response.url().endsWith(`/tree/${route}?path=${encodeURIComponent(path)}`),
    );
  const reads = Promise.all([read('node', '/o/a'), read('children', '/o')]);
  await page.route('**/assets/index-*.js', async (route) => {
    await reads;
    await Promise.all([other.setData('/o/a', 'later value'), other.create('/o/d'), other.delete('/o/b')]);
    await route.continue();
  });
  await page.reload();
  await expect(editor(page)).toContainText('later value');
  await expect(row(page, '/o/d')).toBeVisible();
  await expect(row(page, '/o/b')).toHaveCount(0);
});
