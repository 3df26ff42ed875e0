import { expect, type Locator, type Page } from '@playwright/test';
import { jumpTo, visibleControls } from '../real-input.ts';
import { FolderModel } from './folder-model.ts';
import { FormSteps } from './form-steps.ts';
import { RandomUser } from './random-user.ts';
import { readDrafts } from './screen.ts';
import type { WalkSite } from './walk.ts';

const SEARCH = 'Search names, values or a path';
const FILTER = 'Find children';
const EDITOR = 'Znode data, editable';
/** A notification can expire during a press, so its Undo is pressed only right after a save. */
const CONTROLS =
  ':is(a[href], button, input, [role=treeitem], [role=slider]):not(:disabled, [data-testid=toast] *)';

/**
 * A random walk that edits one folder in its table, in search results and in the editor, while another client writes
 * there. Each step starts where the last one ended, often in an open cell. Ctrl+Z or Esc may follow any
 * step. Afterward, the server must hold only what the user has confirmed.
 */
export class SheetWalk {
  readonly #page: Page;
  readonly #url: string;
  readonly #tally: WalkSite['tally'];
  readonly #folder: FolderModel;
  readonly #user: RandomUser;
  readonly #forms: FormSteps;
  readonly #grid: Locator;
  readonly #bar: Locator;
  /** The text that filters the rows by name; null if the page may show something other than the table. */
  #query: string | null = null;

  constructor(page: Page, { ensembles: [ensemble], tally }: WalkSite, seed: number) {
    this.#page = page;
    this.#url = ensemble!.url;
    this.#tally = tally;
    this.#folder = new FolderModel(ensemble!.client, seed);
    this.#user = new RandomUser(page, seed);
    this.#forms = new FormSteps(page, this.#user, this.#folder);
    this.#grid = page.locator('[data-sheet] table');
    this.#bar = page.getByTestId('edits');
  }

  async run(): Promise<void> {
    const { log } = this.#user;
    await this.#folder.populate();
    await this.#page.goto(`${this.#url}/tree?path=${this.#folder.path}`);
    await this.#expectRows('');
    const left = Object.entries(this.#steps).flatMap(([name, [times]]) => Array<string>(times).fill(name));
    try {
      while (left.length > 0) {
        const name = this.#user.take(left);
        log.push(name);
        await this.#steps[name]![1]();
        if (this.#user.chance(0.25)) await this.#pressStrayKey();
        await this.#expectUnsaved();
        await this.#folder.expectStored();
        this.#tally.set(name, (this.#tally.get(name) ?? 0) + 1);
      }
      log.push('save the rest');
      while (this.#folder.unsaved.size > 0) await this.#save();
      await this.#folder.expectStored();
    } catch (cause) {
      throw new Error(`${this.#folder.path}, after ${log.join('; ')}: ${(cause as Error).message}`, {
        cause,
      });
    }
  }

  /** Each kind of step, and how often a walk takes it. */
  readonly #steps: Readonly<Record<string, readonly [number, () => Promise<unknown>]>> = {
    'edit a cell': [6, () => this.#editCell()],
    'edit beside another client': [1, () => this.#editConcurrently()],
    'edit in the editor': [1, () => this.#editDocument()],
    'click any control': [3, () => this.#clickAnything()],
    search: [1, () => this.#search()],
    filter: [1, () => this.#filter()],
    save: [1, () => this.#save()],
    'scroll or reload': [1, () => (this.#user.chance(0.7) ? this.#scroll() : this.#reload())],
    'press Del': [1, () => (this.#user.chance(0.5) ? this.#escapeAndDelete() : this.#selectAndDelete())],
    create: [1, () => this.#inFolder(() => this.#forms.create())],
    import: [1, () => this.#inFolder(() => this.#forms.import())],
    'edit the ACL': [1, () => this.#inFolder(() => this.#forms.editAcl())],
  };

  async #inFolder(act: () => Promise<void>): Promise<void> {
    await this.#showFolder();
    await this.#clearSelection();
    await act();
    await this.#page.mouse.move(0, 0);
    await this.#showFolder();
  }

  /** Only the text that has the focus may change. Ctrl+Z in the table may also discard an edit, if it offers it back. */
  async #pressStrayKey(): Promise<void> {
    const page = this.#page;
    const folder = this.#folder;
    const key = this.#user.pick(['Control+z', 'Escape']);
    const focus = await page.evaluate(() => {
      const element = document.activeElement;
      const inEditor = element?.closest('.cm-content')
        ? new URL(location.href).searchParams.get('path')
        : null;
      return {
        cell: /^Value of (.*)/.exec(element?.ariaLabel ?? '')?.[1],
        editor: inEditor?.replace(/.*\//, ''),
        isTable: element?.matches('[data-sheet] table') === true,
      };
    });
    await this.#user.key(key);
    if (focus.isTable && Object.keys(await readDrafts(page)).length < folder.unsaved.size)
      await this.#user.press(
        page.getByTestId('toast').getByRole('button', { name: 'Restore my changes' }).last(),
      );
    await page.mouse.move(0, 0);
    await this.#showFolder();
    const typedIn = focus.cell ?? (key === 'Control+z' ? focus.editor : undefined);
    const drafts = await readDrafts(page);
    if (typedIn !== undefined) {
      const text = drafts[typedIn];
      if (text === undefined) folder.unsaved.delete(typedIn);
      else folder.unsaved.set(typedIn, text);
    }
    expect(drafts, `the drafts after ${key}`).toEqual(Object.fromEntries(folder.unsaved));
  }

  async #openCell(): Promise<string> {
    await this.#showTable();
    return (await this.#user.pressAny(this.#grid.locator('[data-editable=true]'))).row;
  }

  async #editCell(): Promise<void> {
    const user = this.#user;
    const name = await this.#openCell();
    const word = this.#folder.nextWord();
    const appends = user.chance(0.5);
    if (appends) await user.key('Control+End');
    await user.type(word, `Value of ${name}`);
    const key = user.pick([null, null, null, 'Enter', 'Enter', 'Tab', 'Escape']);
    if (key !== null) await user.key(key);
    if (key !== 'Escape')
      this.#folder.unsaved.set(
        name,
        (appends ? this.#textOf(name).trimEnd() : '') + word + this.#lineEndOf(name),
      );
    if (key === 'Enter' && !appends) await this.#typeAtCursor();
    else if (key === 'Enter' || key === 'Tab') await this.#discardAndRestore(name);
  }

  /** Ctrl+Z takes back the edit just made, and a later notification leaves the offer to restore it. */
  async #discardAndRestore(name: string): Promise<void> {
    await this.#user.key('Control+z');
    await expect(this.#row(name), 'the cursor').toHaveAttribute('data-cursor', 'true');
    await expect(this.#row(name).locator('[data-edited]')).toHaveCount(0);
    await this.#user.key('Control+c');
    const toast = this.#page.getByTestId('toast');
    await expect(toast).toContainText(/copied|copy/);
    await this.#user.pressAny(toast.getByRole('button', { name: 'Restore my changes' }));
    await expect(this.#grid, 'the focus').toBeFocused();
  }

  /** Typing replaces the outlined value, or changes nothing if that value needs the editor. */
  async #typeAtCursor(): Promise<void> {
    const cell = this.#grid.locator('[data-cursor=true] [data-value]');
    const { row: name } = (await visibleControls(cell))[0]!;
    const word = this.#folder.nextWord();
    this.#user.log.push(`type at ${name}`);
    await this.#page.keyboard.type(word);
    if (this.#textOf(name).trimEnd().includes('\n')) return;
    await expect(this.#page.getByLabel(`Value of ${name}`, { exact: true })).toHaveValue(word);
    this.#folder.unsaved.set(name, word + this.#lineEndOf(name));
  }

  async #editConcurrently(): Promise<void> {
    const user = this.#user;
    const folder = this.#folder;
    const name = await this.#openCell();
    const word = folder.nextWord();
    const mine = word + this.#lineEndOf(name);
    await user.type(word.slice(0, 1), `Value of ${name}`);
    await Promise.all([folder.create(), folder.overwrite(name)]);
    await user.type(word.slice(1), `Value of ${name}`);
    const theirs = folder.valueOf(name);
    await user.key(user.pick(['Enter', 'ArrowUp']));
    await expect(this.#row(name).locator('[data-value]')).toContainText(`${theirs} → ${word}`);
    await this.#settle();
    const keepsTheirs = user.chance(0.4);
    const row = await this.#reveal(name);
    await user.press(row.getByRole('button', { name: keepsTheirs ? `Keep ${theirs}` : `Use ${word}` }));
    if (keepsTheirs) folder.unsaved.delete(name);
    else folder.unsaved.set(name, mine);
  }

  async #editDocument(): Promise<void> {
    const user = this.#user;
    await this.#showTable();
    const { row: name } = await user.pressAny(
      this.#grid.locator('[data-editable=false], tbody th :is(a, button)'),
    );
    this.#query = null;
    await user.press(this.#page.locator('.cm-content[contenteditable=true]'));
    await user.key('Control+End');
    const word = this.#folder.nextWord();
    await user.type(word, EDITOR);
    this.#folder.unsaved.set(name, this.#textOf(name) + word);
  }

  async #clickAnything(): Promise<void> {
    const page = this.#page;
    const user = this.#user;
    const { unsaved } = this.#folder;
    // Without this choice, nearly every click would hit a row.
    const area = user.pick([
      '*',
      'main *',
      'main :not(tbody *, [role=tree] *)',
      'main :not(tbody *, [role=tree] *)',
    ]);
    const { label, row } = await user.pressAny(page.locator(CONTROLS).and(page.locator(area)));
    if (label === SEARCH) return this.#typeSearch();
    if (label === FILTER) return this.#typeFilter();
    if (/^Save all|^\d+ unsaved/.test(label)) return this.#finishSave();
    if (label === 'Discard all') unsaved.clear();
    if (label === 'Discard this change') unsaved.delete(row);
    // Close whatever the click has opened.
    await expect(async () => {
      await user.key('Escape');
      expect(await page.locator('dialog, :popover-open, [role=menu]').count()).toBe(0);
    }).toPass({ timeout: 60_000 });
    await this.#showFolder();
  }

  async #search(): Promise<void> {
    await this.#user.press(this.#page.getByLabel(SEARCH));
    await this.#typeSearch();
  }

  async #typeSearch(): Promise<void> {
    const inValues = this.#user.chance(0.5);
    await this.#user.key('ControlOrMeta+a');
    await this.#user.type(this.#folder.prefix, SEARCH);
    if (inValues) await this.#user.key('Enter');
    const count = `^${this.#folder.names.length} .*${inValues ? 'in names and values' : 'names match'}`;
    await expect(this.#page.getByTestId('matches')).toHaveText(new RegExp(count));
    await this.#expectRows('');
  }

  async #filter(): Promise<void> {
    const field = this.#page.getByLabel(FILTER);
    if (!(await field.isVisible())) await this.#showFolder();
    await this.#user.press(field);
    await this.#typeFilter();
  }

  async #typeFilter(): Promise<void> {
    await this.#user.key('ControlOrMeta+a');
    await this.#user.type('k1', FILTER);
    await this.#expectRows('k1');
  }

  /** A random click may have selected rows, and Del on one of them acts on all. */
  async #clearSelection(): Promise<void> {
    await this.#showTable();
    const clear = this.#page.getByLabel('Clear the selection');
    if (await clear.isVisible()) await this.#user.press(clear);
  }

  async #escapeAndDelete(): Promise<void> {
    const user = this.#user;
    await this.#clearSelection();
    const name = await this.#openCell();
    await user.type('x', `Value of ${name}`);
    await user.key('Escape');
    await this.#folder.create();
    await this.#settle();
    await user.key('Delete');
    await expect(this.#page.getByRole('dialog')).toHaveAccessibleName(`Delete ${this.#folder.path}/${name}`);
    await this.#inPlace(() => user.key('Escape'));
    await expect(this.#row(name), 'the cursor').toHaveAttribute('data-cursor', 'true');
  }

  async #selectAndDelete(): Promise<void> {
    const page = this.#page;
    const user = this.#user;
    const folder = this.#folder;
    await this.#clearSelection();
    const visible = await visibleControls(this.#grid.locator('tbody input'));
    const free = visible.map(({ row }) => row).filter((name) => !folder.unsaved.has(name));
    if (free.length < 3) return;
    const deleted = user.take(free);
    const changed = user.take(free);
    const deselected = user.take(free);
    for (const name of [deselected, deleted, changed, deselected]) {
      const row = await this.#reveal(name);
      const usesCtrl = user.chance(0.5);
      if (usesCtrl) await page.keyboard.down('ControlOrMeta');
      await user.press(row.locator(usesCtrl ? 'th' : 'input'));
      if (usesCtrl) await page.keyboard.up('ControlOrMeta');
    }
    await folder.overwrite(changed);
    await user.key('Delete');
    const dialog = page.getByRole('dialog');
    await expect(dialog.locator('[data-op=delete]'), 'the selection').toHaveText([
      `${folder.path}/${deleted}`,
    ]);
    await expect(dialog.locator('[data-what=changedSince]')).toHaveAttribute(
      'data-path',
      `${folder.path}/${changed}`,
    );
    await user.press(dialog.getByRole('button', { name: 'Delete 1 znode', disabled: false }));
    await expect(page.locator('dialog')).toHaveCount(0);
    await expect(this.#grid, 'the focus').toBeFocused();
    folder.recordDelete(deleted);
    await folder.expectStored();
    await this.#settle();
  }

  async #save(): Promise<void> {
    if (this.#folder.unsaved.size === 0) return;
    const button = this.#bar.getByRole('button', { name: /^Save/, disabled: false });
    const save = async (): Promise<void> => {
      await button.waitFor();
      await (this.#user.chance(0.5) ? this.#user.key('Control+s') : this.#user.press(button));
      await this.#finishSave();
    };
    const before = this.#folder.names.map((name) => [name, this.#folder.valueOf(name)] as const);
    const isInTable = (await this.#page.locator('[data-sheet]:focus-within').count()) > 0;
    await (isInTable ? this.#inPlace(save) : save());
    const undo = this.#page.getByTestId('toast').getByRole('button', { name: 'Undo', exact: true });
    if (!this.#user.chance(0.25)) return this.#pressStrayKey();
    await this.#user.pressAny(undo);
    await expect(this.#page.getByTestId('toast')).toContainText(/Undid the change to .*\/s\d+/);
    for (const [name, value] of before)
      if (this.#folder.valueOf(name) !== value) this.#folder.recordWrite(name, value);
    await this.#folder.expectStored();
    await this.#reload();
  }

  /** Confirms the review if there is one, and expects that exactly the included changes were written. */
  async #finishSave(): Promise<void> {
    const user = this.#user;
    const folder = this.#folder;
    const names = [...folder.unsaved.keys()];
    const review = this.#page.getByRole('dialog');
    await this.#page.locator('dialog [data-change], body:not(:has([data-testid=edits]))').first().waitFor();
    if (await review.isVisible()) {
      const listed = await review
        .locator('[data-change]')
        .evaluateAll((rows) => rows.map((row) => row.dataset.change));
      expect(listed.sort(), 'the review').toEqual(names.map((name) => `${folder.path}/${name}`).sort());
      const confirm = review.getByRole('button', { name: /^Save/, disabled: false });
      await confirm.waitFor();
      if (names.length > 1 && user.chance(0.4)) {
        const { label } = await user.pressAny(review.getByRole('checkbox', { name: /^Include / }));
        names.splice(names.indexOf(label.replace(/.*\//, '')), 1);
      }
      await user.press(confirm);
      await expect(review).toHaveCount(0);
    }
    for (const name of names) {
      folder.recordWrite(name, this.#textOf(name));
      folder.unsaved.delete(name);
    }
    await this.#expectUnsaved();
    await folder.expectStored();
  }

  async #expectUnsaved(): Promise<void> {
    const { size } = this.#folder.unsaved;
    await expect(this.#bar, 'the unsaved changes').toHaveText(
      size === 0 ? [] : [new RegExp(`^\\s*${size} `)],
    );
  }

  /** Expects that the table has the focus after an action, and has not scrolled further than its end requires. */
  async #inPlace(act: () => Promise<void>): Promise<void> {
    const before = await this.#scrollState();
    await act();
    await expect(this.#grid, 'the focus').toBeFocused();
    const { top, max } = await this.#scrollState();
    expect(Math.abs(top - Math.min(before.top, max)), 'the scroll position').toBeLessThan(3);
  }

  async #reload(): Promise<void> {
    await this.#page.reload();
    await (this.#query === null ? this.#page.locator('.cm-content').waitFor() : this.#settle());
  }

  async #scroll(): Promise<void> {
    await this.#showTable();
    const { top, max } = await this.#scrollState();
    await this.#wheelTo(top > max / 2 ? 0 : max);
  }

  async #reveal(name: string): Promise<Locator> {
    const offset = await this.#row(name).evaluate((row) => {
      const view = row.closest('[data-long]')!.getBoundingClientRect();
      const { top, bottom, height } = row.getBoundingClientRect();
      return Math.min(0, top - height - view.top) + Math.max(0, bottom - view.bottom);
    });
    if (Math.abs(offset) > 3) await this.#wheelTo((await this.#scrollState()).top + offset);
    return this.#row(name);
  }

  async #wheelTo(top: number): Promise<void> {
    const { x, y } = (await visibleControls(this.#grid.locator('tbody input')))[0]!;
    await this.#page.mouse.move(x, y);
    await this.#page.mouse.wheel(0, top - (await this.#scrollState()).top);
    await expect.poll(async () => Math.abs((await this.#scrollState()).top - top)).toBeLessThan(3);
  }

  #scrollState(): Promise<{ top: number; max: number }> {
    return this.#grid
      .locator('..')
      .evaluate((box) => ({ top: box.scrollTop, max: box.scrollHeight - box.clientHeight }));
  }

  async #showTable(): Promise<void> {
    if (this.#query === null) await this.#showFolder();
  }

  async #showFolder(): Promise<void> {
    await jumpTo(this.#page, this.#folder.path);
    await expect(this.#page).toHaveURL(`${this.#url}/tree?path=${this.#folder.path}`);
    await expect(this.#grid, 'the focus after Ctrl+K').toBeFocused();
    await this.#expectRows('');
  }

  /** Takes the pointer off the table, which then shows the rows that were waiting. */
  async #settle(): Promise<void> {
    await this.#page.mouse.move(0, 0);
    await this.#expectRows(this.#query ?? '');
  }

  async #expectRows(query: string): Promise<void> {
    this.#query = query;
    const { length } = this.#folder.names.filter((name) => name.includes(query));
    await expect(this.#grid.and(this.#page.locator('[aria-busy=false]'))).toHaveAttribute(
      'aria-rowcount',
      String(length + 1),
    );
    await expect(this.#grid.locator('em[data-text]'), 'unread values').toHaveCount(0);
  }

  #row(name: string): Locator {
    return this.#grid.locator(`[data-child="${name}"], [data-result$="/${name}"]`);
  }

  #lineEndOf(name: string): string {
    return this.#textOf(name).endsWith('\n') ? '\n' : '';
  }

  #textOf(name: string): string {
    return this.#folder.unsaved.get(name) ?? this.#folder.valueOf(name);
  }
}
