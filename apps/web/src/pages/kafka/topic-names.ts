import type { ChildrenPage } from '@vivarium/contract';
import { fetchChildren } from '../../shared/api/tree.ts';

/** Number of topics on a page. Only their partitions are read. */
export const TOPICS_PER_PAGE = 100;

export interface TopicFilter {
  readonly q?: string | undefined;
  readonly page?: string | undefined;
}

/** One page of the topics that match a filter. */
export interface TopicPage {
  readonly names: readonly string[];
  /** Number of the page, from 1. It is the last page if the one asked for does not exist. */
  readonly page: number;
  readonly matching: number;
}

/** The list that was last read in full. It is read again only when topics are created or deleted. */
let kept: { readonly key: string; readonly names: Promise<readonly string[]> } | null = null;

/** Returns the wanted page of topics. `first` is the first page of the children of `brokers/topics`. */
export async function topicPage(
  first: ChildrenPage | null,
  at: string | null,
  filter: TopicFilter,
): Promise<TopicPage> {
  if (first === null) return { names: [], page: 1, matching: 0 };
  const text = filter.q?.trim().toLowerCase() ?? '';
  const wanted = Number(filter.page ?? 1);
  const isEnough = text === '' && wanted * TOPICS_PER_PAGE <= first.rows.length;
  const all = isEnough ? first.rows.map(({ name }) => name) : await keptNames(first, at);
  const names = all.filter((name) => name.toLowerCase().includes(text));
  const matching = isEnough ? first.total : names.length;
  const page = Math.max(1, Math.min(wanted, Math.ceil(matching / TOPICS_PER_PAGE)));
  return { names: names.slice((page - 1) * TOPICS_PER_PAGE, page * TOPICS_PER_PAGE), page, matching };
}

function keptNames(first: ChildrenPage, at: string | null): Promise<readonly string[]> {
  const key = [first.path, first.stat.czxid, first.stat.pzxid, first.total].join(' ');
  if (kept?.key === key) return kept.names;
  const names = allNames(first, at);
  kept = { key, names };
  names.catch(() => {
    if (kept?.names === names) kept = null;
  });
  return names;
}

/** Returns the names of all children of a znode, given the first page of them. */
export async function allNames(first: ChildrenPage | null, at: string | null): Promise<string[]> {
  const names: string[] = [];
  for (let page = first; page !== null && page.rows.length > 0; ) {
    names.push(...page.rows.map(({ name }) => name));
    page = page.more ? await fetchChildren({ path: page.path, after: names.at(-1), at }) : null;
  }
  return names;
}
