import { useQuery } from '@tanstack/react-query';
import { X } from 'lucide-react';
import { freshNodeSessionsQuery } from '../../shared/api/sessions.ts';
import { knowsAllWatches, WatchGaps } from '../../shared/four-letter/watch-gaps.tsx';
import { escapeInvisible } from '../../shared/path.ts';
import { IconButton } from '../../shared/ui/controls/button.tsx';
import { PathLink, SessionName } from '../../shared/ui/links/links.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { useSessionTexts } from './en.ts';
import css from './sessions.module.css';

interface ZnodeNoteProps {
  readonly path: string;
  /** Whether it needs its own link to what cannot be seen. */
  readonly hasLink: boolean;
  readonly onClose: () => void;
}

/** Shows the owner of a znode and the sessions that watch it. */
export function ZnodeNote({ path, hasLink, onClose }: ZnodeNoteProps) {
  const t = useSessionTexts();
  const { data, error } = useQuery(freshNodeSessionsQuery(path));
  return (
    <section
      className={`row ${css.znode}`}
      aria-label={t('of', { path: escapeInvisible(path) })}
      data-testid="znode-note"
    >
      <PathLink path={path} />
      <ErrorNote error={error} />
      {data === undefined ? null : (
        <>
          <span>
            {data.owner === null ? (
              t('of.noOwner')
            ) : (
              <>
                {t('of.owner')} <SessionName session={data.owner} />
              </>
            )}
          </span>
          <span className="row">
            {data.watchedBy === null
              ? t('of.watchesUnknown')
              : data.watchedBy.length === 0
                ? t(knowsAllWatches(data.blind) ? 'of.unwatched' : 'of.noneListed')
                : t('of.watched')}
            {data.watchedBy?.map((alias) => (
              <SessionName key={alias} session={alias} />
            ))}
          </span>
          <WatchGaps of={data} hasLink={hasLink} />
        </>
      )}
      <IconButton icon={X} label={t('of.close')} variant="quiet" onClick={onClose} />
    </section>
  );
}
