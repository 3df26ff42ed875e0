import type { JobView, SearchBody, SelectionMarks } from '@vivarium/contract';
import { Replace } from 'lucide-react';
import { useState } from 'react';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { formatTime } from '../../../shared/i18n/format.ts';
import { ReplaceDialog } from '../../../shared/jobs/replace-dialog.tsx';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { finishWrite } from '../actions/pending-action.ts';
import { useSelection } from '../selection/selected.ts';
import { EMPTY_SELECTION, hasPath, scopeOfSelection } from '../selection/selection.ts';
import { useSearchTexts } from './en.ts';
import type { Hit } from './hit.ts';
import type { Hits } from './use-hits.ts';

/** An excerpt has at least this much of a match. */
const EXCERPT_CHARS = 80;

interface ReplaceButtonProps {
  readonly job: JobView | undefined;
  readonly search: SearchBody;
  readonly found: Hits;
  readonly onAgain: () => void;
}

/** Offers to replace the searched text in the values found, or in the selected ones among them. */
export function ReplaceButton({ job, search, found, onAgain }: ReplaceButtonProps) {
  const t = useSearchTexts();
  const selection = useSelection();
  const [opened, setOpened] = useState<{
    readonly search: JobView;
    readonly marks: SelectionMarks | undefined;
  } | null>(null);
  /** The search that is being repeated, because a plan covers only the values that a job has found. */
  const [outdated, setOutdated] = useState<{ readonly job: string; readonly of: string } | null>(null);
  const values = found.hits.flatMap(({ what, path }) => (what === 'data' ? path : []));
  const paths = values.filter((path) => selection === EMPTY_SELECTION || hasPath(selection, path));
  // A text with wildcards is also found literally, as in a URL or a cron line, and can be replaced there.
  const isLiteral = ({ detail }: Hit): boolean =>
    detail?.toLowerCase().includes(search.query.slice(0, EXCERPT_CHARS).toLowerCase()) === true;
  const isText = search.as === 'text' || (search.orText === true && found.hits.some(isLiteral));
  const isReady = job?.state === 'done' && found.isLoaded && isText && search.at === undefined;
  const open = (done: JobView): void => {
    setOutdated(null);
    if (paths.length > 0)
      setOpened({
        search: done,
        marks: selection === EMPTY_SELECTION ? undefined : scopeOfSelection(selection).marks,
      });
  };
  const onDone = (): void => {
    setOpened(null);
    finishWrite();
  };
  const of = JSON.stringify(search);
  if (outdated !== null && outdated.of !== of) setOutdated(null);
  else if (outdated !== null && isReady && job.id !== outdated.job) open(job);
  return (
    <>
      {isReady && values.length > 0 && job.itemsFound > job.items && selection === EMPTY_SELECTION ? (
        <Button disabledReason={t('tooManyToReplace')}>{t('replaceOpen')}</Button>
      ) : isReady && paths[0] !== undefined ? (
        <WriteButton
          icon={Replace}
          path={paths[0]}
          onWrite={() => {
            if (!found.hasNewValues) return open(job);
            setOutdated({ job: job.id, of });
            onAgain();
          }}
        >
          {t('replaceOpen')}
        </WriteButton>
      ) : isReady && values.length > 0 ? (
        <Button disabledReason={t('noneSelected')}>{t('replaceOpen')}</Button>
      ) : null}
      {opened && (
        <ReplaceDialog
          {...opened}
          matchCase={search.matchCase}
          onClose={() => setOpened(null)}
          onDone={onDone}
        />
      )}
    </>
  );
}

/** Says that only the rows in view are known to be current. */
export function GapNote({ job, onAgain }: { readonly job: JobView; readonly onAgain: () => void }) {
  const t = useSearchTexts();
  return (
    <p className="row soft">
      {t('gap', { time: formatTime(job.startedAtMs) })}
      <Button onClick={onAgain}>{t('again')}</Button>
    </p>
  );
}
