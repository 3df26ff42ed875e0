import type { LinkProps } from '@tanstack/react-router';
import {
  Cable,
  ChartLine,
  Crown,
  Eye,
  History,
  ListChecks,
  ListTree,
  Lock,
  type LucideIcon,
  Orbit,
  Plug,
  Replace,
  Rows3,
  ScrollText,
  Search,
  Settings2,
  Sprout,
  SquareTerminal,
  Timer,
  UsersRound,
  Waypoints,
} from 'lucide-react';
import type { Key } from '../shared/i18n/language.ts';
import type { RecipePageName } from '../shared/recipes/recipe-kinds.ts';
import { here } from '../shared/wire/address.ts';

/** Sections of the navigation menu: main pages, recipes (`wild`), history (`record`) and tools. */
export type PageGroup = 'main' | 'wild' | 'record' | 'tools';

/** An entry in the navigation menu, with the letter of its "G, then a letter" shortcut. */
export interface PageEntry {
  readonly group: PageGroup;
  readonly to: NonNullable<LinkProps['to']>;
  /** Tells apart the recipe pages, which share one route. */
  readonly kind?: RecipePageName;
  readonly name: Key;
  readonly letter: string | null;
  readonly icon: LucideIcon;
}

const RECIPES = '/c/$conn/recipes/$kind';

/** All pages, in the order of the navigation menu. The command palette and the shortcuts use the same order. */
export const PAGES: readonly PageEntry[] = [
  { group: 'main', to: '/c/$conn', name: 'nav.overview', letter: 'C', icon: Sprout },
  { group: 'main', to: '/c/$conn/ensemble', name: 'nav.ensemble', letter: 'E', icon: Orbit },
  { group: 'main', to: '/c/$conn/members', name: 'nav.members', letter: null, icon: Replace },
  { group: 'main', to: '/c/$conn/failover', name: 'nav.failover', letter: 'F', icon: Timer },
  { group: 'main', to: '/c/$conn/tree', name: 'nav.tree', letter: 'T', icon: ListTree },
  { group: 'main', to: '/c/$conn/sessions', name: 'nav.sessions', letter: 'S', icon: Plug },
  { group: 'main', to: '/c/$conn/watches', name: 'nav.watches', letter: 'W', icon: Eye },
  { group: 'main', to: '/c/$conn/search', name: 'nav.search', letter: null, icon: Search },
  { group: 'wild', to: RECIPES, kind: 'locks', name: 'nav.locks', letter: 'L', icon: Lock },
  { group: 'wild', to: RECIPES, kind: 'elections', name: 'nav.elections', letter: null, icon: Crown },
  { group: 'wild', to: RECIPES, kind: 'queues', name: 'nav.queues', letter: null, icon: Rows3 },
  { group: 'wild', to: RECIPES, kind: 'groups', name: 'nav.groups', letter: null, icon: UsersRound },
  { group: 'wild', to: RECIPES, kind: 'config', name: 'nav.config', letter: null, icon: Settings2 },
  { group: 'wild', to: '/c/$conn/kafka', name: 'nav.kafka', letter: 'K', icon: Waypoints },
  { group: 'record', to: '/c/$conn/activity', name: 'nav.activity', letter: 'H', icon: History },
  { group: 'record', to: '/c/$conn/metrics', name: 'nav.metrics', letter: 'M', icon: ChartLine },
  { group: 'record', to: '/c/$conn/audit', name: 'nav.audit', letter: 'A', icon: ScrollText },
  { group: 'tools', to: '/c/$conn/jobs', name: 'nav.jobs', letter: 'J', icon: ListChecks },
  { group: 'tools', to: '/c/$conn/cli', name: 'nav.cli', letter: 'Z', icon: SquareTerminal },
  { group: 'tools', to: '/c/$conn/connections', name: 'nav.connections', letter: null, icon: Cable },
];

/** Returns the route parameters of a page. */
export function paramsOf({ kind }: PageEntry): { readonly conn: string; readonly kind?: string } {
  return kind === undefined ? { conn: here } : { conn: here, kind };
}

/** Returns a unique key for a page. */
export function pageKeyOf({ to, kind }: PageEntry): string {
  return kind === undefined ? to : `${to} ${kind}`;
}
