import { join } from 'node:path';
import {
  NOTICES_KEPT_MS,
  type NoticeFacts,
  type NoticeView,
  noticeView,
  type RecipeView,
} from '@vivarium/contract';
import Type from 'typebox';
import { fits } from '../../base/fits.ts';
import type { DepartureOf } from '../../features/recipes/reign-end.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import type { Hub } from '../../stream/hub.ts';
import type { MemberNotices } from './member-notices.ts';
import { NoticeList } from './notice-list.ts';
import { RecipeNotices } from './recipe-notices.ts';
import { SubtreeNotices } from './subtree-notices.ts';

/** Interval at which recipes and deletions are checked for changes to report, ms. */
const CHECK_MS = 5_000;
/** Shortest time between two writes of the file, ms. */
const SAVE_MS = 30_000;

const schema = Type.Object({ events: Type.Array(noticeView) });

export interface NoticesDeps {
  readonly hub: Hub;
  readonly members: MemberNotices;
  /** Folder of the ensemble's state. */
  readonly dir: string;
  readonly recipes: () => readonly RecipeView[];
  /** Whether the subtree at a path can contain a masked value. */
  readonly hidesBelow: (path: string) => boolean;
  readonly departureOf?: DepartureOf;
}

/**
 * Keeps the last week's important events, across restarts. Routine znode writes are not listed, so they cannot push
 * these events out.
 */
export class Notices {
  readonly #deps: NoticesDeps;
  readonly #file: JsonFile<typeof schema>;
  readonly #list: NoticeList;
  readonly #recipes = new RecipeNotices();
  readonly #subtrees = new SubtreeNotices();
  readonly #watchedFromMs: number;
  readonly #unfollow: readonly (() => void)[];
  readonly #checking: ReturnType<typeof setInterval>;
  #saving: ReturnType<typeof setTimeout> | undefined;

  private constructor(deps: NoticesDeps, file: JsonFile<typeof schema>, list: NoticeList) {
    this.#deps = deps;
    this.#file = file;
    this.#list = list;
    this.#watchedFromMs = deps.hub.nowMs;
    this.#unfollow = [
      deps.members.listen((facts, atMs) => this.add(facts, atMs)),
      deps.hub.follow((changes) => {
        for (const each of changes ?? []) {
          if (each.kind !== 'znode') continue;
          if (each.change === 'created') this.#subtrees.created(each.path);
          else if (each.change === 'deleted') this.#subtrees.deleted(each.path, deps.hub.nowMs);
        }
      }),
    ];
    this.#checking = setInterval(() => {
      for (const facts of this.#recipes.update(deps.recipes(), deps.departureOf)) this.add(facts);
      for (const { facts, atMs } of this.#subtrees.take(deps.hub.nowMs)) this.add(facts, atMs);
    }, CHECK_MS);
  }

  static async open(deps: NoticesDeps): Promise<Notices> {
    const file = new JsonFile(join(deps.dir, 'events.json'), {
      version: 1,
      schema,
      salvage: ({ events }) => ({ events: [events].flat().filter((each) => fits(noticeView, each)) }),
    });
    const stored = (await file.read())?.events ?? [];
    const recent = stored.filter(({ atMs }) => deps.hub.nowMs - atMs < NOTICES_KEPT_MS);
    return new Notices(deps, file, new NoticeList(recent));
  }

  add(facts: NoticeFacts | null, atMs = this.#deps.hub.nowMs): void {
    if (facts === null) return;
    this.#list.add(facts, atMs);
    this.refresh();
    this.#saving ??= setTimeout(() => this.#save(), SAVE_MS);
  }

  /** Sends the current list of events to the browsers. Called when a page starts to show the list. */
  refresh(): void {
    const notices = this.#list.all.map((each) => this.#shown(each));
    this.#deps.hub.publish({ kind: 'notices', notices, watchedFromMs: this.#watchedFromMs });
  }

  async close(): Promise<void> {
    for (const unfollow of this.#unfollow) unfollow();
    clearInterval(this.#checking);
    if (this.#saving !== undefined) this.#save();
    await this.#file.settled();
  }

  /** Masks the name of an election's winner. It is a znode's data, and may have been stored before the mask was set. */
  #shown(notice: NoticeView): NoticeView {
    const { facts } = notice;
    if (facts.what !== 'roleTaken' || !this.#deps.hidesBelow(facts.path)) return notice;
    return { ...notice, facts: { ...facts, name: '', isMasked: true } };
  }

  #save(): void {
    clearTimeout(this.#saving);
    this.#saving = undefined;
    void this.#file.save({ events: [...this.#list.all] });
  }
}
