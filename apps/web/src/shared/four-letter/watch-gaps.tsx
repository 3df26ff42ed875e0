import type { BlindSpot, ZnodeSessions } from '@vivarium/contract';
import { SessionName } from '../ui/links/links.tsx';
import { VisibilityLink } from '../ui/links/visibility-link.tsx';
import { useFourLetterTexts } from './en.ts';
import { UnansweredCommands } from './unanswered-commands.tsx';
import { isBlocked } from './use-blocked-commands.ts';

/** Whether the members have reported every watch with its kind, so that an empty list means that nobody watches. */
export function knowsAllWatches(blind: readonly BlindSpot[]): boolean {
  return blind.every(({ word }) => word !== 'wchc');
}

interface WatchGapsProps {
  readonly of: ZnodeSessions;
  /** False if the page has its own link to what cannot be seen. */
  readonly hasLink?: boolean;
}

/** Shows who else may watch a znode: the sessions that watch a parent, and what the members did not report. */
export function WatchGaps({ of: { possiblyWatchedBy = [], blind }, hasLink = true }: WatchGapsProps) {
  const t = useFourLetterTexts();
  return (
    <>
      {possiblyWatchedBy.length === 0 ? null : (
        <p className="row" data-testid="possible-watchers">
          {t('possibleWatchers', { n: possiblyWatchedBy.length })}
          {possiblyWatchedBy.map((alias) => (
            <SessionName key={alias} session={alias} />
          ))}
        </p>
      )}
      <UnansweredCommands blind={blind} isBrief />
      {hasLink && blind.some(isBlocked) ? (
        <p>
          <VisibilityLink />
        </p>
      ) : null}
    </>
  );
}
