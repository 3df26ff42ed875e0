import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { versionSessionsQuery } from '../../shared/api/sessions.ts';
import { knowsAllWatches, WatchGaps } from '../../shared/four-letter/watch-gaps.tsx';
import { useCapability } from '../../shared/stores/capabilities.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { SessionName } from '../../shared/ui/links/links.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './parts.module.css';

export interface WatchersProps {
  readonly path: string;
  /**
   * Data version of the znode. When it changes, the watchers are fetched again: the change has fired their watches, and
   * clients set new ones.
   */
  readonly version: number;
  readonly tRecipe: RecipeTranslate;
}

/**
 * Lists the sessions that watch the node. For an external ensemble, the list is fetched only when the user asks for it,
 * because listing watches is expensive for the members.
 */
export function Watchers({ path, version, tRecipe }: WatchersProps) {
  const isFree = useCapability('freeQueries');
  const [isRequested, setRequested] = useState(false);
  const { data, error, isLoading } = useQuery({
    ...versionSessionsQuery(path, version),
    enabled: isFree || isRequested,
  });
  return (
    <>
      <h3 className={`label ${css.heading}`}>{tRecipe('config.watchers')}</h3>
      {!isFree && !isRequested ? (
        <p className="note">
          <Button onClick={() => setRequested(true)}>{tRecipe('config.ask')}</Button>{' '}
          {tRecipe('config.askWhy')}
        </p>
      ) : null}
      <ErrorNote error={error} />
      {isLoading ? <p className="note">{tRecipe('reading')}</p> : null}
      {data === undefined ? null : data.watchedBy === null ? (
        <p className="note">{tRecipe('config.notTold')}</p>
      ) : data.watchedBy.length === 0 ? (
        <p className="note">{tRecipe(knowsAllWatches(data.blind) ? 'config.nobody' : 'config.noneListed')}</p>
      ) : (
        <ul className="note row">
          {data.watchedBy.map((session) => (
            <li key={session}>
              <SessionName session={session} />
            </li>
          ))}
        </ul>
      )}
      {data === undefined ? null : <WatchGaps of={data} />}
    </>
  );
}
