import type { ApplicationKind, SessionView } from '@vivarium/contract';
import { hostOf } from '@vivarium/contract';
import type { SessionRole } from '../../shared/applications/session-roles.ts';
import type { Grouping } from '../../shared/url/page-search.ts';
import { isLate } from './answers.ts';

/** Common property of the sessions in a group. A host or member is null if it is unknown. */
export type GroupTitle =
  | { readonly of: 'application'; readonly kind: ApplicationKind; readonly root: string }
  | { readonly of: 'host' | 'member'; readonly name: string | null }
  | { readonly of: 'others' }
  | { readonly of: 'own' };

export interface SessionGroup {
  readonly key: string;
  readonly title: GroupTitle;
  /**
   * Sorted by importance. Clients whose heartbeat is overdue come first, followed by clients whose role is unique in
   * the group.
   */
  readonly sessions: readonly SessionView[];
  readonly late: number;
}

/** Groups are sorted by kind in this order, then by name, so that they do not move when clients connect or leave. */
const ORDER: readonly GroupTitle['of'][] = ['application', 'host', 'member', 'others', 'own'];
const { compare } = new Intl.Collator('en', { numeric: true });

export interface GroupPorts {
  readonly roles: ReadonlyMap<string, SessionRole>;
  readonly readAtMs: number;
  readonly memberName: (session: SessionView) => string | null;
}

export function groupsOf(
  sessions: readonly SessionView[],
  by: Exclude<Grouping, 'none'>,
  { roles, readAtMs, memberName }: GroupPorts,
): readonly SessionGroup[] {
  const titleOf = (session: SessionView): GroupTitle => {
    if (by === 'host') return { of: by, name: session.address === null ? null : hostOf(session.address) };
    if (by === 'member') return { of: by, name: memberName(session) };
    if (session.own) return { of: 'own' };
    const application = roles.get(session.alias)?.application;
    if (application === undefined) return { of: 'others' };
    return { of: by, kind: application.facts.kind, root: application.root };
  };
  const groups = new Map<string, { readonly title: GroupTitle; readonly members: SessionView[] }>();
  for (const session of sessions) {
    const title = titleOf(session);
    // Include `kind` in the key, because different systems, such as Kafka and Solr, can have the same root path.
    const key = `${nameOf(title) ?? title.of}${title.of === 'application' ? ` ${title.kind}` : ''}`;
    const group = groups.get(key) ?? { title, members: [] };
    group.members.push(session);
    groups.set(key, group);
  }
  const isAlarming = (session: SessionView): boolean => !session.own && isLate(session, readAtMs);
  return [...groups]
    .map(([key, { title, members }]) => ({
      key,
      title,
      sessions: sorted(members, roles, isAlarming),
      late: members.filter(isAlarming).length,
    }))
    .sort(
      ({ title: a, key }, { title: b, key: other }) =>
        ORDER.indexOf(a.of) - ORDER.indexOf(b.of) ||
        Number(nameOf(a) === null) - Number(nameOf(b) === null) ||
        compare(key, other),
    );
}

function nameOf(title: GroupTitle): string | null {
  if (title.of === 'application') return title.root;
  return 'name' in title ? title.name : null;
}

function sorted(
  sessions: readonly SessionView[],
  roles: ReadonlyMap<string, SessionRole>,
  isAlarming: (session: SessionView) => boolean,
): readonly SessionView[] {
  const counts = new Map<string | undefined, number>();
  const roleOf = ({ alias }: SessionView) => roles.get(alias);
  for (const session of sessions)
    counts.set(roleOf(session)?.role, (counts.get(roleOf(session)?.role) ?? 0) + 1);
  const rank = (session: SessionView): number => {
    if (isAlarming(session)) return 0;
    const role = roleOf(session)?.role;
    return role !== undefined && counts.get(role) === 1 ? 1 : 2;
  };
  // A group can have thousands of sessions, so compute each sort key only once. Call the collator only if the role
  // texts differ.
  return sessions
    .map((session) => ({ session, rank: rank(session), text: roleOf(session)?.text ?? '' }))
    .sort(
      (a, b) =>
        a.rank - b.rank ||
        (a.text === b.text ? 0 : compare(a.text, b.text)) ||
        (b.session.ephemeralCount ?? 0) - (a.session.ephemeralCount ?? 0) ||
        (a.session.alias < b.session.alias ? -1 : 1),
    )
    .map(({ session }) => session);
}

/**
 * Whether a group needs an "N more" row for its hidden sessions. A group with no visible session does not, because its
 * heading shows the count.
 */
export function hasRest(shown: number, all: number): boolean {
  return shown > 0 && shown < all;
}

/**
 * Returns how many sessions to show in each group, so that all groups fit into `lines` rows. A group needs one row for
 * its heading, one per shown session, and one for "N more". Sessions with an overdue heartbeat (see `isLate`) are
 * always shown.
 */
export function shownOf(groups: readonly SessionGroup[], lines: number): readonly number[] {
  const shown = groups.map(({ late }) => late);
  const needed = (at: number, count: number): number =>
    1 + count + (hasRest(count, groups[at]?.sessions.length ?? 0) ? 1 : 0);
  let left = lines - shown.reduce((sum, count, at) => sum + needed(at, count), 0);
  for (let isFull = false; !isFull; ) {
    isFull = true;
    for (const [at, { sessions }] of groups.entries()) {
      const count = shown[at] ?? 0;
      if (count === sessions.length) continue;
      // If only one session would stay hidden, show it instead of a row that says "1 more".
      const next = count + 2 >= sessions.length ? sessions.length : count + 1;
      const more = needed(at, next) - needed(at, count);
      if (more > left) continue;
      shown[at] = next;
      left -= more;
      isFull = false;
    }
  }
  return shown;
}
