import { setTimeout as delay } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { SLOW_LAG_MS } from '../pace.ts';
import { type Flaw, needless, wrong } from '../reading.ts';

const READ_AGAIN_MS = 500;
/** A browser that is short of CPU can spend the whole lag on one read. */
const READS_MIN = 5;
const UNKNOWN =
  /not observed|status (is )?unknown|unknown status|monitoring gap|not (yet )?known|Unknown: |(tolerance|leader) is unknown|reach(able|ed) from here/i;

/** Returns what a text lacks or says wrongly; nothing if it is right. */
export type Check = (text: string) => readonly string[];

export const says =
  (...patterns: readonly string[]): Check =>
  (text) =>
    patterns.filter((each) => !new RegExp(each, 'm').test(text)).map((each) => `lacks /${each}/`);

/** Returns a check that a text names two times of day, between which `atMs` lies. */
export async function spans({ page }: Visitor, atMs: number): Promise<Check> {
  const time = await page.evaluate<string>(`new Date(${atMs}).toTimeString().slice(0, 8)`);
  return (text) => {
    const [, from = '', to = ''] = /(\d\d:\d\d:\d\d)(?: and |– ?)(?:\S+ )??(\d\d:\d\d:\d\d)/.exec(text) ?? [];
    const contains = from <= to ? from <= time && time <= to : from <= time || time <= to;
    return contains ? [] : [`does not contain ${time}`];
  };
}

/** Somebody who goes from page to page during one cell, and notes each text and its flaws. */
export class Visitor {
  readonly page: Page;
  readonly flaws: Flaw[] = [];
  readonly log: string[] = [];
  /** Patterns that no lag excuses, because they were never true in this cell. */
  readonly never: string[] = ['\\b(for|after) (about |at least |at most )?0(\\.0)? m?s\\b'];

  constructor(page: Page) {
    this.page = page;
  }

  get heading(): Locator {
    return this.page.locator('main h1');
  }

  /** Opens a page without loading the application again, as a link does. */
  async open(path: string): Promise<void> {
    const ensemble = new URL(this.page.url()).pathname.split('/', 3).join('/');
    await this.page.evaluate(`history.pushState({}, '', ${JSON.stringify(ensemble + path)})`);
  }

  /** Reads a part of the page, one line for each element, until it is right or no lag can excuse it. */
  async read(source: string, part: Locator, check: Check): Promise<void> {
    const untilMs = Date.now() + SLOW_LAG_MS;
    for (let reads = 1; ; reads++) {
      const text = (await part.allInnerTexts()).map((each) => each.replace(/\s+/g, ' ')).join('\n');
      const isLast = check(text).length === 0 || (Date.now() > untilMs && reads >= READS_MIN);
      this.grade(source, text, isLast ? check : says());
      if (isLast) return;
      await delay(READ_AGAIN_MS);
    }
  }

  grade(source: string, text: string, check: Check): void {
    const quote = `${source}: "${text.trim().replaceAll('\n', ' / ')}"`;
    const untrue = this.never.filter((each) => new RegExp(each).test(text));
    this.flaws.push(
      ...untrue.map((each) => wrong(`${quote} has /${each}/`)),
      ...check(text).map((each) => (UNKNOWN.test(text) ? needless : wrong)(`${quote} ${each}`)),
    );
    if (!this.log.at(-1)?.endsWith(quote)) this.note(quote);
  }

  note(text: string): void {
    this.log.push(`${new Date().toISOString().slice(11, 23)} ${text}`);
  }
}
