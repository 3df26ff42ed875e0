import { hostOf, type WatchList } from '@vivarium/contract';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { displayPath } from '../../shared/path.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { PathLink, SessionName } from '../../shared/ui/links/links.tsx';
import { LongTable } from '../../shared/ui/table/long-table.tsx';
import { useWatchTexts } from './en.ts';
import { byCrowd, thunderingHerdsOf } from './thundering-herd.ts';
import { useWatcherAddresses } from './use-watcher-addresses.ts';
import css from './watches.module.css';

/** Maximum number of sessions or paths shown in one row. `PHONE_NAMES_MAX` is the limit on phones. */
const NAMES_MAX = 12;
const PHONE_NAMES_MAX = 4;

interface Line {
  readonly key: string;
  readonly names: readonly string[];
  /** Number of watches, including those that `names` leaves out. */
  readonly count: number;
}

/** Lists watches by path or by session, those with the most watches first. */
export function WatchRows({ list, by }: { readonly list: WatchList; readonly by: 'path' | 'session' }) {
  const t = useWatchTexts();
  const roles = useSessionRoles();
  const namesMax = useIsPhone() ? PHONE_NAMES_MAX : NAMES_MAX;
  const addresses = useWatcherAddresses(list);
  const isByPath = by === 'path';
  const lines: readonly Line[] = isByPath
    ? byCrowd(list.byPath).map(({ path, sessions }) => ({
        key: path,
        names: sessions,
        count: sessions.length,
      }))
    : list.bySession.map(({ session, paths, count = paths.length }) => ({
        key: session,
        names: paths,
        count,
      }));
  const link = (name: string, isPath: boolean) =>
    isPath ? (
      <PathLink key={name} path={name} />
    ) : (
      <Watcher key={name} session={name} address={isByPath ? addresses.get(name) : undefined} />
    );
  return (
    <>
      {isByPath ? <ThunderingHerds list={list} /> : null}
      {list.more ? (
        <p className="note">
          {t(`more.${by}`, { shown: lines.length, n: list.counts?.[isByPath ? 'paths' : 'sessions'] ?? 0 })}
        </p>
      ) : null}
      <LongTable
        label={t(`by.${by}`)}
        testId="watch-rows"
        rows={lines}
        rowKey={({ key }) => key}
        rowData={({ key }) => ({ 'data-key': key })}
        question={by}
        sort={{ by: 'count', isDescending: true }}
        manual="lists"
        empty={t('empty')}
        isStacked
        columns={[
          {
            head: t(isByPath ? 'path' : 'session'),
            fit: 'wrap',
            value: ({ key }) => roles.get(key)?.text ?? key,
            cell: ({ key }) => link(key, isByPath),
          },
          !isByPath &&
            addresses.size > 0 && {
              head: t('host'),
              variant: 'mono',
              width: 150,
              fit: 'wrap',
              value: ({ key }) => hostOf(addresses.get(key) ?? ''),
            },
          {
            id: 'count',
            head: t('count'),
            variant: 'number',
            width: 90,
            value: ({ count }) => count,
            cell: ({ count }) => formatCount(count),
          },
          {
            head: t(isByPath ? 'sessions' : 'path'),
            fit: 'wrap',
            cell: ({ names, count }) => (
              <span className={`row ${css.names}`}>
                {names.slice(0, namesMax).map((name) => link(name, !isByPath))}
                {count > namesMax ? <span>{t('and', { n: formatCount(count - namesMax) })}</span> : null}
              </span>
            ),
          },
        ]}
      />
    </>
  );
}

/**
 * Link to a session that has a watch, and its host. If the session has joined a group (the group membership recipe), the link shows
 * its name in that group. `SessionName` omits this name by default, because other lists show the znode next to the
 * link.
 */
function Watcher({ session, address }: { readonly session: string; readonly address: string | undefined }) {
  const sessionRoles = useSessionRoles().get(session);
  return (
    <span>
      <SessionName session={session}>
        {sessionRoles?.role === 'member' ? sessionRoles.text : undefined}
      </SessionName>
      {address === undefined ? null : <span className="mono soft"> {hostOf(address)}</span>}
    </span>
  );
}

function ThunderingHerds({ list }: { readonly list: WatchList }) {
  const t = useWatchTexts();
  const roles = useSessionRoles();
  const crowded = thunderingHerdsOf(
    list.byPath,
    (session) => (roles.get(session)?.role ?? 'member') !== 'member',
  );
  if (crowded.length === 0) return null;
  return (
    <ul className="note field" data-testid="thundering-herds">
      {crowded.slice(0, 5).map(({ path, sessions }) => (
        <li key={path} className={`caution ${css.herd}`}>
          {t('thunderingHerd', { n: sessions.length, path: displayPath(path) })} {t('thunderingHerdAdvice')}
        </li>
      ))}
    </ul>
  );
}
