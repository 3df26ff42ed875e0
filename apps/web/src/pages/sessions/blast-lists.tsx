// Closing a session deletes its ephemeral znodes, which can release locks and notify other clients. These lists show
// that effect, the session's "blast radius". The data can be incomplete, and the lists must not then suggest that
// nothing would happen.
//
// - `vanishing` lists the ephemeral znodes that would be deleted.
// - `told` lists the sessions that would get a watch notification. Those in `possiblyTold` watch an ancestor with a
//   watch of unknown type.
// - `blind` lists the data that members did not provide, for example because `wchc` is not whitelisted.
// - Holdings are the session's roles in recipes, such as a lock that it holds.
//
// For example, a session owns /brokers/ids/1, and one other session watches that znode. The lists show one deleted
// znode and one notified session. If some watches are unknown, the heading says "At least 1 session".

import type { BlastRadius } from '@vivarium/contract';
import { useIsWithheld } from '../../shared/four-letter/use-blocked-commands.ts';
import { knowsAllWatches } from '../../shared/four-letter/watch-gaps.tsx';
import { escapeInvisible } from '../../shared/path.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { PathLink, SessionName } from '../../shared/ui/links/links.tsx';
import { useSessionTexts } from './en.ts';
import { holdingsOf } from './holdings.ts';
import css from './sessions.module.css';
import { useHeldRecipes } from './use-sessions.ts';

/** Maximum number of rows in each list: ephemeral nodes, notified sessions and watches. */
const LISTED = 100;

/**
 * Lists the effects of closing a session: the recipes that it leaves, the ephemeral nodes that are deleted, the
 * sessions that are notified, and the watches that it loses.
 */
export function BlastLists({ blast }: { readonly blast: BlastRadius }) {
  const t = useSessionTexts();
  const { session, vanishing, told, possiblyTold = [], watches } = blast;
  const idOf = useSessionId();
  const isWithheld = useIsWithheld();
  const count = session.ephemeralCount;
  const vanish = blast.owners?.isPartial === true ? 'vanishAtLeast' : 'vanish';
  // The list of notified sessions may be incomplete if some ephemeral znodes or watches are unknown.
  const isBlind =
    count !== 0 && (count === null || blast.owners?.isPartial === true || !knowsAllWatches(blast.blind));
  const hasWatchers = told.length + possiblyTold.length > 0;
  // If the members block `wchc`, the section on notifications would have nothing to report.
  const hidesNotifications = isBlind && !hasWatchers && isWithheld(blast.blind, 'wchc');
  const recipes = useHeldRecipes(vanishing.map(({ path }) => path));
  const holdings = holdingsOf(session.alias, recipes);
  return (
    <>
      {holdings.length === 0 ? null : (
        <section className={css.part} data-testid="holdings">
          <h3>{t('recipes')}</h3>
          <ul>
            {holdings.map(({ path, part, next }) => (
              <li key={path} className="row">
                {t(part, { path: escapeInvisible(path) })}
                {next === null ? null : (
                  <span className="soft"> · {t('next', { name: recipeName(next) })}</span>
                )}
              </li>
            ))}
          </ul>
        </section>
      )}
      <section className={css.part} data-testid="vanishing">
        <h3>
          {count === null ? t('vanishUnknown') : count === 0 ? t('vanishNone') : t(vanish, { n: count })}
        </h3>
        <ul>
          {vanishing.slice(0, LISTED).map(({ path, watchedBy }) => (
            <li key={path} className="row">
              <PathLink path={path} />
              {watchedBy.length === 0 ? null : (
                <span className="soft">{t('watchedBy', { names: watchedBy.map(idOf).join(', ') })}</span>
              )}
            </li>
          ))}
          <More n={(count ?? 0) - Math.min(vanishing.length, LISTED)} />
        </ul>
      </section>
      {hidesNotifications ? null : (
        <section className={css.part} data-testid="told">
          <h3>
            {told.length > 0
              ? t(isBlind ? 'toldAtLeast' : 'told', { n: told.length })
              : t(isBlind ? 'toldUnknown' : 'toldNone')}
          </h3>
          <p className="row">
            {told.slice(0, LISTED).map((alias) => (
              <SessionName key={alias} session={alias} />
            ))}
            {told.length > LISTED ? (
              <span className="soft">{t('more', { n: told.length - LISTED })}</span>
            ) : null}
          </p>
          {possiblyTold.length === 0 ? null : <p>{t('possiblyTold', { n: possiblyTold.length })}</p>}
        </section>
      )}
      {session.watchCount === null ? null : (
        <section className={css.part}>
          <h3>
            {session.watchCount === 0 ? t('ownWatchesNone') : t('ownWatches', { n: session.watchCount })}
          </h3>
          <ul>
            {watches.slice(0, LISTED).map((path) => (
              <li key={path} className="row">
                <PathLink path={path} />
              </li>
            ))}
            <More n={session.watchCount - Math.min(watches.length, LISTED)} />
          </ul>
        </section>
      )}
    </>
  );
}

function More({ n }: { readonly n: number }) {
  const t = useSessionTexts();
  return n > 0 ? <li className="soft">{t('more', { n })}</li> : null;
}
