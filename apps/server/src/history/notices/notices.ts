import { join } from 'node:path';
import {
  NOTICES_KEPT_MS,
  type NoticeFacts,
  type NoticeView,
  noticeView,
  type RecipeView,
} from '@vivarium/contract';
import { fits } from '../../base/fits.ts';
import { readStored } from '../../storage/files/read-stored.ts';
import { replaceFile } from '../../storage/files/replace-file.ts';
import type { Hub } from '../../stream/hub.ts';
import type { MemberNotices } from './member-notices.ts';
import { NoticeList } from './notice-list.ts';
import { RecipeNotices } from './recipe-notices.ts';

const VERSION = 1;
/** Interval at which recipes are checked for changes to report, ms. */
const CHECK_MS = 5_000;
/** Shortest time between two writes of the file, ms. */
const SAVE_MS = 30_000;

export interface NoticesDeps {
  readonly hub: Hub;
  readonly members: MemberNotices;
  /** Folder of the ensemble's state. */
  readonly dir: string;
  readonly recipes: () => readonly RecipeView[];
}

/**
 * Keeps the last week's important events, across restarts. Routine znode writes are not listed, so they cannot push
 * these events out.
 */
export class Notices {
  readonly #deps: NoticesDeps;
  readonly #file: string;
  readonly #list: NoticeList;
  readonly #recipes = new RecipeNotices();
  readonly #unfollow: () => void;
  readonly #checking: ReturnType<typeof setInterval>;
  #saving: ReturnType<typeof setTimeout> | undefined;

  private constructor(deps: NoticesDeps, file: string, list: NoticeList) {
    this.#deps = deps;
    this.#file = file;
    this.#list = list;
    this.#unfollow = deps.members.listen((facts, atMs) => this.add(facts, atMs));
    this.#checking = setInterval(() => {
      for (const facts of this.#recipes.update(deps.recipes())) this.add(facts);
    }, CHECK_MS);
  }

  static async open(deps: NoticesDeps): Promise<Notices> {
    const file = join(deps.dir, 'events.json');
    return new Notices(deps, file, new NoticeList(await readNotices(file, deps.hub.nowMs)));
  }

  add(facts: NoticeFacts | null, atMs = this.#deps.hub.nowMs): void {
    if (facts === null) return;
    this.#list.add(facts, atMs);
    this.#publish();
    this.#saving ??= setTimeout(() => void this.#save(), SAVE_MS);
  }

  /** Sends the current list of events to the browsers. Called when a page starts to show the list. */
  refresh(): void {
    this.#publish();
  }

  async close(): Promise<void> {
    this.#unfollow();
    clearInterval(this.#checking);
    if (this.#saving !== undefined) await this.#save();
  }

  #publish(): void {
    this.#deps.hub.publish({ kind: 'notices', notices: [...this.#list.all] });
  }

  async #save(): Promise<void> {
    clearTimeout(this.#saving);
    this.#saving = undefined;
    const text = JSON.stringify({ version: VERSION, events: this.#list.all });
    // Ignore write errors. The events stay in memory, and users notice an unwritable data folder anyway, because the
    // dashboard then refuses to write znodes.
    await replaceFile(this.#file, text).catch(() => undefined);
  }
}

/** Reads the stored events. Returns an empty list if the file is missing or this version cannot parse it. */
async function readNotices(file: string, nowMs: number): Promise<readonly NoticeView[]> {
  const text = await readStored(file);
  if (text === null) return [];
  try {
    const { version, events } = JSON.parse(text) as Record<string, unknown>;
    if (version !== VERSION || !Array.isArray(events)) return [];
    return events.filter(
      (each): each is NoticeView => fits(noticeView, each) && nowMs - each.atMs < NOTICES_KEPT_MS,
    );
  } catch {
    return [];
  }
}
