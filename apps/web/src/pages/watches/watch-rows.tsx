import type { WatchList } from '@vivarium/contract';
import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { visible } from '../../shared/path.ts';
import { PathLink, SessionName } from '../../shared/ui/links.tsx';
import { Scroller } from '../../shared/ui/scroller.tsx';
import table from '../../shared/ui/table.module.css';
import { useIsPhone } from '../../shared/ui/use-is-phone.ts';
import { useWatchTexts } from './en.ts';
import { byCrowd, thunderingHerdsOf } from './thundering-herd.ts';
import css from './watches.module.css';

/** Maximum number of rendered rows. The filter also searches the rows beyond this limit. */
const ROWS_MAX = 500;
/** Maximum number of sessions or paths shown in one row. `PHONE_NAMES_MAX` is the limit on phones. */
const NAMES_MAX = 12;
const PHONE_NAMES_MAX = 4;

interface Line {
  readonly key: string;
  readonly names: readonly string[];
}

/** Lists watches by path, the most watched first, or by session. */
export function WatchRows({ list, by }: { readonly list: WatchList; readonly by: 'path' | 'session' }) {
  const wt = useWatchTexts();
  const [filter, setFilter] = useState('');
  const roles = useSessionRoles();
  const namesMax = useIsPhone() ? PHONE_NAMES_MAX : NAMES_MAX;
  const isByPath = by === 'path';
  const lines: readonly Line[] = isByPath
    ? byCrowd(list.byPath).map(({ path, sessions }) => ({ key: path, names: sessions }))
    : list.bySession
        .map(({ session, paths }) => ({ key: session, names: paths }))
        .toSorted((a, b) => b.names.length - a.names.length);
  const word = filter.trim().toLowerCase();
  const fits = (text: string) =>
    [text, roles.get(text)?.text].some((each) => each?.toLowerCase().includes(word));
  const wanted = lines.filter(({ key, names }) => fits(key) || names.some(fits));
  const shown = wanted.slice(0, ROWS_MAX);
  if (lines.length === 0) return <p className={css.wait}>{wt('empty')}</p>;
  return (
    <>
      {isByPath ? <ThunderingHerds list={list} /> : null}
      <div className={css.rowTools}>
        <input
          type="search"
          className={css.field}
          aria-label={wt('filter')}
          placeholder={wt('filter')}
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
        {wanted.length === 0 ? <span>{wt('noMatch')}</span> : null}
        {wanted.length > shown.length ? (
          <span>{wt('cut', { shown: shown.length, total: wanted.length })}</span>
        ) : null}
        {list.more ? <span>{wt('more')}</span> : null}
      </div>
      <Scroller className={table.scroll} aria-label={wt(`by.${by}`)}>
        <table className={table.table} data-testid="watch-rows">
          <thead>
            <tr className="label">
              <th scope="col">{wt(isByPath ? 'path' : 'session')}</th>
              <th scope="col" className={table.right}>
                {wt('count')}
              </th>
              <th scope="col">{wt(isByPath ? 'sessions' : 'path')}</th>
            </tr>
          </thead>
          <tbody>
            {shown.map(({ key, names }) => (
              <tr key={key} data-key={key}>
                <th scope="row" className={table.name}>
                  {isByPath ? <PathLink path={key} /> : <Watcher session={key} />}
                </th>
                <td className={`mono ${table.right}`}>{names.length}</td>
                <td className={table.wrap}>
                  <span className={css.names}>
                    {names
                      .slice(0, namesMax)
                      .map((name) =>
                        isByPath ? (
                          <Watcher key={name} session={name} />
                        ) : (
                          <PathLink key={name} path={name} />
                        ),
                      )}
                    {names.length > namesMax ? (
                      <span>{wt('and', { n: names.length - namesMax })}</span>
                    ) : null}
                  </span>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
    </>
  );
}

/**
 * Link to a session that has a watch. If the session has joined a group (the group membership recipe), the link shows
 * its name in that group. `SessionName` omits this name by default, because other lists show the znode next to the
 * link.
 */
function Watcher({ session }: { readonly session: string }) {
  const known = useSessionRoles().get(session);
  return <SessionName session={session}>{known?.role === 'member' ? known.text : undefined}</SessionName>;
}

function ThunderingHerds({ list }: { readonly list: WatchList }) {
  const wt = useWatchTexts();
  const roles = useSessionRoles();
  const crowded = thunderingHerdsOf(
    list.byPath,
    (session) => (roles.get(session)?.role ?? 'member') !== 'member',
  );
  if (crowded.length === 0) return null;
  return (
    <ul className={css.thunderingHerds} data-testid="thundering-herds">
      {crowded.slice(0, 5).map(({ path, sessions }) => (
        <li key={path}>
          <TriangleAlert size={15} strokeWidth={1.75} aria-hidden="true" />
          <span>
            {wt('thunderingHerd', { n: sessions.length, path: visible(path) })} {wt('thunderingHerdAdvice')}
          </span>
        </li>
      ))}
    </ul>
  );
}
