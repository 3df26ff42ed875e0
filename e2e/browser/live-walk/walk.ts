import { expect, type Page } from '@playwright/test';
import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { isWithin, joinPath, parentOf } from '@vivarium/jute';
import { at, diceOf } from './dice.ts';
import { Judge } from './judge.ts';
import { readScreen } from './screen.ts';

const ROUNDS = 2;
const STEPS = 5;
const QUIET_MS = 90_000;
/** The names of the znodes that the other client creates. */
const NAMES = ['k0', 'k1', 'k2', 'k3', 'k4', 'k5', 'k6', 'k7'];
const OPEN = { scheme: 'world', id: 'anyone', perms: 31 };

export interface WalkSite {
  /** The address of each ensemble's pages, and a client of it. */
  readonly ensembles: readonly { readonly url: string; readonly client: ZooKeeper }[];
  /** Resolves when the ensemble is whole again. */
  readonly killLeader?: () => Promise<void>;
  /** Receives the number of compared facts by view, and of steps by kind. */
  readonly tally: Map<string, number>;
}

/** Creates the tree of a walk: small folders, one of several pages, and more folders than a page can follow. */
export async function createWalkTree(client: ZooKeeper, root: string): Promise<void> {
  const numbered = (prefix: string, length: number): string[] =>
    Array.from({ length }, (_, at) => prefix + at);
  const folders = ['', '/a', '/b', '/b/k0', '/many', '/wide', ...numbered('/many/f', 230)];
  const leaves = [
    ...numbered('/a/k', 5),
    ...numbered('/b/k0/k', 3),
    ...numbered('/wide/k', 600),
    ...numbered('/many/f', 230).map((folder) => `${folder}/k0`),
  ];
  await Promise.all(folders.map((path) => client.create(root + path, '')));
  await Promise.all(leaves.map((path, at) => client.create(root + path, `v${at}`)));
}

/** Lets a walk cut the page's socket. Call it before the page is opened. */
export async function exposeSocket(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const { send } = WebSocket.prototype;
    WebSocket.prototype.send = function (data) {
      addEventListener('cut', () => this.close(), { once: true });
      send.call(this, data);
    };
  });
}

/** A random walk over the znodes below `root`, while another client writes there. The seed decides each choice. */
export class Walk {
  readonly #page: Page;
  readonly #site: WalkSite;
  readonly #root: string;
  readonly #seed: number;
  readonly #log: string[] = [];
  readonly #random: () => number;
  #ensemble = 0;
  #outage: Promise<void> | undefined;

  constructor(page: Page, site: WalkSite, root: string, seed: number) {
    this.#page = page;
    this.#site = site;
    this.#root = root;
    this.#seed = seed;
    this.#random = diceOf(seed);
  }

  async run(): Promise<void> {
    // Loading the page costs more than a whole walk, so one that is open already is used.
    const isOpen = this.#page.url().startsWith(this.#here.url);
    await (isOpen ? this.#go('/tree', { path: this.#folder() }) : this.#load());
    if (this.#seed % 10 === 1) await this.#step('expand all');
    const weighted = Object.entries(this.#steps).flatMap(([name, [weight]]) =>
      Array<string>(weight).fill(name),
    );
    for (let round = 0; round < ROUNDS; round += 1) {
      if (this.#seed % 10 === 3 && round === 1) await this.#step('change the ensemble');
      if (this.#seed % 10 === 2 && round === 1) await this.#step('kill the leader');
      for (let step = 0; step < STEPS; step += 1)
        await Promise.all([this.#step(this.#pick(weighted)), this.#write()]);
      await this.#outage;
      await this.#expectStored();
      // These writes come after the page's own reads, so only the stream can bring them.
      for (let write = 0; write < 4; write += 1) await this.#write();
      await this.#expectStored();
    }
  }

  /** Each kind of step with its weight. `run` schedules the costly ones. One whose control is not on the page does nothing. */
  readonly #steps: Readonly<Record<string, readonly [number, () => Promise<unknown>]>> = {
    'open or close': [4, () => this.#click(`${this.#rows}[aria-expanded] > [data-open]`)],
    'select a row': [3, () => this.#click(this.#rows)],
    'open a folder': [5, () => this.#go('/tree', { path: this.#folder(), tab: 'children' })],
    'open a child': [2, () => this.#click('[data-child] th button, [data-result] a')],
    'change the tab': [3, () => this.#click('[role=tab]', 'Data|Children|Stat|ACL|History')],
    sort: [2, () => this.#click('[data-testid=children] th button', '^(Name|Changed)')],
    'filter the table': [2, () => this.#type('Find children', this.#pick(['', '1', 'v2', 'k3']))],
    'filter the tree': [1, () => this.#type('Search names, values or a path', this.#pick(['', 'k1', 'f2']))],
    scroll: [3, () => this.#scroll()],
    point: [3, () => this.#page.mouse.move(this.#pick([1, 1_000, 1_000]), 420)],
    'edit and undo': [1, () => this.#edit()],
    'go back': [2, () => this.#page.evaluate(() => history.state?.isStep && history.back())],
    overview: [1, () => this.#go('', {})],
    search: [1, () => this.#go('/search', { q: 'v', under: `${this.#root}/a` })],
    'cut the socket': [1, () => this.#page.evaluate(() => dispatchEvent(new Event('cut')))],
    'change the ensemble': [0, () => this.#load(this.#ensemble + 1)],
    'expand all': [0, () => this.#expandAll()],
    'kill the leader': [
      0,
      async () => {
        this.#outage = this.#site.killLeader?.();
      },
    ],
  };

  async #step(name: string): Promise<void> {
    this.#log.push(name);
    if ((await this.#steps[name]![1]()) !== false) this.#count(name, 1);
  }

  #count(what: string, n: number): void {
    this.#site.tally.set(what, (this.#site.tally.get(what) ?? 0) + n);
  }

  async #expectStored(): Promise<void> {
    let judge = new Judge(this.#here.client, this.#root);
    let attempts = 0;
    const message = `seed ${this.#seed} at ${this.#page.url()}, after: ${this.#log.join('; ')}`;
    await expect(async () => {
      // A write may still have been under way at the first attempt.
      if (++attempts % 5 === 0) judge = new Judge(this.#here.client, this.#root);
      const differences = await judge.differences(await readScreen(this.#page));
      // The summary of a run keeps only the first line of an error.
      expect(differences, `${differences[0]}; ${message}`).toEqual([]);
    }).toPass({ timeout: QUIET_MS, intervals: [400, 800] });
    for (const [view, n] of judge.compared) this.#count(`facts of ${view}`, n);
  }

  /** Writes as another client to a znode on the screen, or next to one. */
  async #write(): Promise<void> {
    const { client } = this.#here;
    const [op, name] = [
      this.#pick(['set', 'set', 'set', 'create', 'create', 'create', 'delete', 'delete', 'replace']),
      this.#pick(NAMES),
    ];
    const [ofView, ofPath, value] = [this.#random(), this.#random(), this.#value()];
    // The page may be loading another ensemble.
    const screen = await readScreen(this.#page).catch(() => null);
    if (screen === null) return;
    const open = screen.search.path ?? this.#root;
    const views = [
      [open],
      (screen.table?.rows ?? []).map((row) => joinPath(open, row.name)),
      ...[screen.tree, screen.drawn, screen.hits].map((rows) => rows.map(({ path }) => path)),
    ]
      .map((paths) => paths.filter((path) => isWithin(parentOf(path), this.#root)))
      .filter(({ length }) => length > 0);
    const path = at(at(views, ofView) ?? [`${this.#root}/a`], ofPath);
    const isAcl = path === open && ['acl', 'stat'].includes(screen.search.tab ?? '') && op === 'set';
    const isFixed = !/\/k\d+$/.test(path);
    this.#log.push(`(${isAcl ? 'setAcl' : op} ${path})`);
    try {
      if (isAcl)
        await client.setACL(path, [
          OPEN,
          ...NAMES.slice(0, NAMES.indexOf(name)).map((_, n) => ({
            ...OPEN,
            scheme: 'ip',
            id: `127.0.0.${n + 1}`,
          })),
        ]);
      else if (op === 'set') await client.setData(path, value);
      else if (op === 'create' || isFixed)
        await client.create(joinPath(isFixed || name === 'k0' ? path : parentOf(path), name), value);
      else await client.delete(path);
      if (op === 'replace') await client.create(path, value);
      this.#count('writes', 1);
    } catch (error) {
      // A random write may be refused, or be lost with the leader.
      if (!(error instanceof ZooKeeperError)) throw error;
    }
  }

  async #edit(): Promise<void> {
    const page = this.#page;
    const [value, isUndone] = [`${this.#value()}e${this.#seed}`, this.#random() < 0.7];
    await this.#outage;
    // The other client leaves the root's value alone, so there is no conflict.
    await expect(async () => {
      await this.#go('/tree', { path: this.#root, tab: 'data' });
      await this.#expectStored();
      // The navigation of an earlier step may have ended after this one.
      expect(new URL(page.url()).searchParams.get('path')).toBe(this.#root);
    }).toPass({ timeout: 2 * QUIET_MS });
    await page.locator('.cm-content[contenteditable=true]').fill(value);
    for (const name of ['Save all', 'Save']) await this.#pressWrite(name);
    // Another walk may kill the leader during the write, and the page then offers no undo.
    const undo = page.getByRole('button', { name: 'Undo', exact: true });
    await (this.#site.killLeader ? undo.or(page.getByRole('alert')) : undo).first().waitFor();
    // The review of a failed save stays open.
    if (await page.getByTestId('review').isVisible()) await page.keyboard.press('Escape');
    if (!isUndone || !(await this.#click('button', '^Undo$'))) return;
    // An undo that arrived during the next edit would be a conflict.
    await page
      .getByText(/^(Undid|Not undone|Nothing was changed|The result of the undo is unknown)/)
      .waitFor();
    this.#count('undos', 1);
  }

  /** An outage can disable a button after Playwright has found it enabled. The browser then sends no click. */
  async #pressWrite(name: string): Promise<void> {
    const page = this.#page;
    const clicks = await page.evaluateHandle(() => {
      const seen: string[] = [];
      addEventListener('click', ({ type }) => seen.push(type), { capture: true, once: true });
      return seen;
    });
    await expect(async () => {
      await page.getByRole('button', { name, exact: true }).click();
      expect(await clicks.jsonValue()).toEqual(['click']);
    }).toPass({ timeout: 2 * QUIET_MS });
  }

  async #expandAll(): Promise<void> {
    const page = this.#page;
    await this.#go('/tree', { path: `${this.#root}/many` });
    for (let clicks = 0; clicks < 3; clicks += 1) {
      await this.#expectStored();
      await page.getByRole('button', { name: 'Tree view options' }).click();
      await page.getByRole('menuitem', { name: 'Expand subtree' }).click();
    }
    await this.#expectStored();
    await this.#go('/tree', { path: `${this.#root}/b/k0/k0` });
  }

  async #load(ensemble = 0): Promise<void> {
    this.#ensemble = ensemble % this.#site.ensembles.length;
    await this.#page.goto(`${this.#here.url}/tree?path=${this.#folder()}`);
    await this.#page.locator(this.#rows).first().waitFor();
  }

  /** Follows a link within the page, which keeps what the page has loaded. */
  #go(page: string, search: Record<string, string>): Promise<void> {
    const url = `${this.#here.url}${page}?${new URLSearchParams(search)}`;
    return this.#page.evaluate((to) => history.pushState({ isStep: true }, '', to), url);
  }

  /** Clicks without moving the mouse, and without waiting for the element to stand still. */
  #click(selector: string, pattern = ''): Promise<boolean> {
    return this.#page.evaluate(
      (given) => {
        const all = [...document.querySelectorAll(given.selector)];
        const fitting = all.filter(({ textContent }) => new RegExp(given.pattern).test(textContent ?? ''));
        (fitting[Math.floor(given.share * fitting.length)] as HTMLElement | undefined)?.click();
        return fitting.length > 0;
      },
      { selector, pattern, share: this.#random() },
    );
  }

  #type(label: string, text: string): Promise<boolean> {
    return this.#page.locator(`input[aria-label="${label}"]`).evaluateAll(([field], typed) => {
      field?.focus();
      (field as HTMLInputElement | undefined)?.select();
      return field !== undefined && document.execCommand('insertText', false, typed);
    }, text);
  }

  #scroll(): Promise<void> {
    return this.#page.locator('#tree, [data-long]').evaluateAll(
      (boxes, share) => {
        for (const box of boxes) box.scrollTop = share * box.scrollHeight;
      },
      1.2 * this.#random() - 0.1,
    );
  }

  get #here(): WalkSite['ensembles'][number] {
    return this.#site.ensembles[this.#ensemble]!;
  }

  get #rows(): string {
    return `#tree [data-path^="${this.#root}"]`;
  }

  #folder(): string {
    return this.#root + this.#pick(['/a', '/a', '/b', '/b/k0', '/wide', '/many']);
  }

  #value(): string {
    return `v${Math.floor(10 ** (8 * this.#random()))}`;
  }

  #pick<T>(all: readonly T[]): T {
    return at(all, this.#random());
  }
}
