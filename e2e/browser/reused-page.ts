import { type Browser, test as base, type Page, type PlaywrightTestOptions } from '@playwright/test';

/** The settings of the configuration that tests change on the page. */
type Settings = Pick<PlaywrightTestOptions, 'viewport' | 'colorScheme' | 'contextOptions'>;

/**
 * One page that the tests of a worker use in turn, so that the dashboard's scripts stay cached and compiled.
 * Playwright's own `reuseContext` clears the cache before each test.
 */
class ReusedPage {
  readonly #browser: Browser;
  #page: Page | null = null;
  /** The origins that the current test has visited. */
  readonly #origins = new Set<string>();
  /** False once a test has changed the page in a way that `reset` cannot undo. */
  #isResettable = true;

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  async get(): Promise<Page> {
    if (this.#page !== null) return this.#page;
    const page = await (await this.#browser.newContext()).newPage();
    page.on('framenavigated', (frame) => this.#origins.add(new URL(frame.url()).origin));
    this.#replaceAfter(page, 'addInitScript');
    this.#replaceAfter(page, 'routeWebSocket');
    this.#replaceAfter(page.clock, 'install');
    this.#page = page;
    this.#isResettable = true;
    return page;
  }

  /** Undoes what a test did to the page and its context, or closes both if that is not possible. */
  async reset(settings: Settings): Promise<void> {
    const page = this.#page;
    if (page === null) return;
    // Undoing fails if the page has crashed or is still navigating.
    if (this.#isResettable)
      await this.#undo(page, settings).catch(() => {
        this.#isResettable = false;
      });
    if (this.#isResettable) return;
    this.#page = null;
    await page.context().close();
  }

  async #undo(page: Page, { viewport, colorScheme, contextOptions }: Settings): Promise<void> {
    const context = page.context();
    for (const other of context.pages()) if (other !== page) await other.close();
    for (const event of ['request', 'console', 'pageerror']) page.removeAllListeners(event);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.evaluate(() => location.origin === 'null' || sessionStorage.clear());
    await page.goto('about:blank');
    const session = await context.newCDPSession(page);
    for (const origin of this.#origins)
      await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage' });
    this.#origins.clear();
    await session.detach();
    await context.clearCookies();
    await page.emulateMedia({ colorScheme, reducedMotion: contextOptions.reducedMotion ?? null });
    if (viewport !== null) await page.setViewportSize(viewport);
  }

  /** Wraps a method whose effect cannot be undone, so that the page is replaced after a test that calls it. */
  #replaceAfter<Owner, Name extends keyof Owner>(owner: Owner, name: Name): void {
    const method = owner[name] as (...args: unknown[]) => unknown;
    owner[name] = ((...args: unknown[]) => {
      this.#isResettable = false;
      return method.apply(owner, args);
    }) as Owner[Name];
  }
}

/** For tests that start their own servers. `vivarium.ts` extends it with a shared `vivarium up`. */
export const test = base.extend<object, { readonly reusedPage: ReusedPage }>({
  reusedPage: [({ browser }, use) => use(new ReusedPage(browser)), { scope: 'worker' }],
  page: async ({ reusedPage, viewport, colorScheme, contextOptions }, use) => {
    await use(await reusedPage.get());
    await reusedPage.reset({ viewport, colorScheme, contextOptions });
  },
});
