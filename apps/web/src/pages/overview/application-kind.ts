import type { ApplicationKind, RecipeState } from '@vivarium/contract';
import {
  Boxes,
  Crown,
  Database,
  Lock,
  type LucideIcon,
  Rows3,
  Search,
  Settings2,
  Table2,
  UsersRound,
  Waypoints,
} from 'lucide-react';

const OF_APPLICATIONS: Readonly<Partial<Record<ApplicationKind, LucideIcon>>> = {
  kafka: Waypoints,
  clickhouse: Table2,
  solr: Search,
  hbase: Database,
  group: UsersRound,
};

/** Icon for each kind of recipe; the same as in the navigation. */
export const RECIPE_ICONS: Readonly<Record<RecipeState['kind'], LucideIcon>> = {
  lock: Lock,
  election: Crown,
  queue: Rows3,
  group: UsersRound,
  configuration: Settings2,
};

export function iconOfApplication(kind: ApplicationKind): LucideIcon {
  return OF_APPLICATIONS[kind] ?? Boxes;
}
