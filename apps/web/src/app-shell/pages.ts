import type { LinkProps } from '@tanstack/react-router';
import type { SourceCapability } from '@vivarium/contract';
import {
  Archive,
  Blocks,
  ChartLine,
  FolderOpen,
  HeartPulse,
  History,
  ListTree,
  type LucideIcon,
  Orbit,
  Plug,
  Settings2,
  Sprout,
  SquareTerminal,
  Timer,
} from 'lucide-react';
import { currentEnsemble } from '../shared/http/address.ts';
import type { MessageKey } from '../shared/i18n/language.ts';
import { RECIPE_PAGES, type RecipePageName } from '../shared/recipes/recipe-kinds.ts';
import { sourceHas } from '../shared/source.ts';
import { useRecipeCount } from './page-counts.ts';

/** A page with an address of its own. */
export interface Page {
  /** A hook for the number beside its tab; returns undefined while the number is unknown. */
  readonly useCount?: () => number | undefined;
  readonly to: NonNullable<LinkProps['to']>;
  /** Route parameter of the recipe pages, which share one route. */
  readonly kind?: RecipePageName;
  /** Value of the query parameter `view`, for pages that share a path. */
  readonly view?: 'sizes';
  readonly name: MessageKey;
  /** Text of its tab, if that differs from `name`. */
  readonly tab?: MessageKey;
  /** Marks a page that is not among the tabs of its entry. Shortcuts and the palette still open it. */
  readonly hasNoTab?: true;
  /** Marks a page that has a tab only while it is open. */
  readonly isAside?: true;
  /** Second key of its shortcut, which begins with G. */
  readonly letter?: string;
  /** The capability without which a source has no such page. */
  readonly needs?: SourceCapability;
}

export type MenuGroup = 'main' | 'diagnose' | 'tools';

/** An entry of the menu. It opens its first page; several pages are shown as tabs. */
export interface MenuEntry {
  readonly countsProblems?: true;
  readonly group: MenuGroup;
  /** Defaults to the name of the first page. */
  readonly name?: MessageKey;
  readonly icon: LucideIcon;
  /** Whether phones show it in the bottom bar, which has room for four, instead of under More. */
  readonly isOnPhone?: true;
  readonly pages: readonly [Page, ...Page[]];
}

const recipes = (kind: RecipePageName): Page => ({
  to: '/c/$conn/recipes/$kind',
  kind,
  name: `nav.${kind}`,
  useCount: () => useRecipeCount(kind),
});

/** The menu: at most 12 entries for one source, so that it fits 1280x720. Tabs, shortcuts and palette commands follow from it. */
const ALL_ENTRIES: readonly MenuEntry[] = [
  {
    group: 'main',
    icon: FolderOpen,
    pages: [{ to: '/c/$conn/files', name: 'nav.files', letter: 'F', needs: 'files' }],
  },
  {
    group: 'main',
    icon: Sprout,
    isOnPhone: true,
    pages: [{ to: '/c/$conn', name: 'nav.overview', letter: 'C', needs: 'status' }],
  },
  {
    group: 'main',
    icon: ListTree,
    isOnPhone: true,
    pages: [
      { to: '/c/$conn/tree', name: 'nav.tree', tab: 'nav.browse', letter: 'T' },
      { to: '/c/$conn/search', name: 'nav.search', isAside: true },
      { to: '/c/$conn/search', view: 'sizes', name: 'nav.largest' },
      { to: '/c/$conn/compare', name: 'nav.compare', needs: 'writes' },
    ],
  },
  {
    group: 'main',
    icon: Orbit,
    isOnPhone: true,
    pages: [{ to: '/c/$conn/ensemble', name: 'nav.ensemble', letter: 'E', needs: 'status' }],
  },
  {
    group: 'main',
    icon: Timer,
    pages: [{ to: '/c/$conn/failover', name: 'nav.failover', letter: 'F', needs: 'status' }],
  },
  {
    group: 'diagnose',
    icon: HeartPulse,
    isOnPhone: true,
    countsProblems: true,
    pages: [{ to: '/c/$conn/health', name: 'nav.health', letter: 'D', needs: 'status' }],
  },
  {
    group: 'diagnose',
    name: 'nav.clients',
    icon: Plug,
    pages: [
      { to: '/c/$conn/sessions', name: 'nav.sessions', letter: 'S', needs: 'sessions' },
      { to: '/c/$conn/watches', name: 'nav.watches', letter: 'W', needs: 'sessions' },
      { to: '/c/$conn/load', name: 'nav.load', needs: 'sessions' },
    ],
  },
  {
    group: 'diagnose',
    icon: Blocks,
    pages: [
      { to: '/c/$conn/applications', name: 'nav.applications', hasNoTab: true },
      { ...recipes('locks'), letter: 'L' },
      ...RECIPE_PAGES.slice(1).map(recipes),
      { ...recipes('locks'), name: 'nav.recipes', hasNoTab: true, useCount: useRecipeCount },
      { to: '/c/$conn/kafka', name: 'nav.kafka', letter: 'K', hasNoTab: true },
    ],
  },
  {
    group: 'diagnose',
    name: 'nav.activity',
    icon: History,
    pages: [
      { to: '/c/$conn/activity', name: 'nav.activity', letter: 'A', hasNoTab: true },
      { to: '/c/$conn/audit', name: 'nav.history', letter: 'H', hasNoTab: true },
    ],
  },
  {
    group: 'diagnose',
    icon: ChartLine,
    pages: [{ to: '/c/$conn/metrics', name: 'nav.metrics', letter: 'M', needs: 'status' }],
  },
  {
    group: 'tools',
    icon: Archive,
    pages: [{ to: '/c/$conn/backups', name: 'nav.backups', letter: 'B', needs: 'changes' }],
  },
  {
    group: 'tools',
    icon: SquareTerminal,
    pages: [{ to: '/c/$conn/cli', name: 'nav.cli', letter: 'Z', needs: 'writes' }],
  },
  {
    group: 'tools',
    icon: Settings2,
    pages: [{ to: '/c/$conn/connections', name: 'nav.connections', needs: 'status' }],
  },
];

/** The entries that have a page which this source can show. */
const AVAILABLE = ALL_ENTRIES.flatMap((entry): MenuEntry[] => {
  const [first, ...rest] = entry.pages.filter(({ needs }) => needs === undefined || sourceHas(needs));
  return first === undefined ? [] : [{ ...entry, pages: [first, ...rest] }];
});

/** Counts come with the status of the members. Without it, few entries remain: they need no groups and fit a phone. */
function withoutStatus({ pages: [first, ...rest], ...entry }: MenuEntry): MenuEntry {
  const uncounted = ({ useCount: _, ...page }: Page): Page => page;
  return { ...entry, group: 'main', isOnPhone: true, pages: [uncounted(first), ...rest.map(uncounted)] };
}

export const MENU: readonly MenuEntry[] = sourceHas('status') ? AVAILABLE : AVAILABLE.map(withoutStatus);

/** All pages: those of the menu, and the jobs among the changes, which the top bar opens. */
export const PAGES: readonly Page[] = [
  ...MENU.flatMap(({ pages }) => pages),
  { to: '/c/$conn/jobs', name: 'nav.jobs', letter: 'J' },
];

interface PageLink {
  readonly to: Page['to'];
  readonly params: { readonly conn: string; readonly kind?: string };
  readonly search: { readonly view?: 'sizes' };
}

/** Returns the options of a link to a page. */
export function linkTo({ to, kind, view }: Page): PageLink {
  return { to, params: { conn: currentEnsemble, ...(kind && { kind }) }, search: { ...(view && { view }) } };
}

/** Returns the page that an address shows; undefined if there is none. */
export function pageAt({ pathname, search }: { pathname: string; search: object }): Page | undefined {
  const [, , , named = '', kind] = pathname.split('/');
  const area = named === 'jobs' && sourceHas('writes') ? 'activity' : named;
  const { view } = search as { readonly view?: unknown };
  const inArea = PAGES.filter(({ to }) => (to.split('/')[3] ?? '') === area);
  return inArea.find((page) => page.kind === kind && page.view === view) ?? inArea[0];
}

export function entryOf(page: Page | undefined): MenuEntry | undefined {
  return MENU.find(({ pages }) => pages.some((each) => each === page));
}

export const nameOfEntry = ({ name, pages }: MenuEntry): MessageKey => name ?? pages[0].name;
