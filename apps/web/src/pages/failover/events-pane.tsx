import type { FailoverMark, FailoverSummary, FailoverView } from '@vivarium/contract';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { listedMarks } from '../../shared/failover/key-marks.ts';
import { startText } from '../../shared/failover/start-text.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button, IconButton } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { VisibilityLink } from '../../shared/ui/links/visibility-link.tsx';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { LaneFigures } from './lane-figures.tsx';
import { MarkList } from './mark-list.tsx';

interface EventsPaneProps {
  readonly view: FailoverView;
  readonly marks: readonly FailoverMark[];
  /** Number of the event at the position of the replay. */
  readonly current: number | null;
  /** The elections that this one can be compared with. */
  readonly others: readonly FailoverSummary[];
  readonly search: FailoverSearch;
  readonly toolbar: ReactNode;
  readonly onGo: (next: FailoverSearch) => void;
  readonly onChoose: (mark: FailoverMark) => void;
  readonly onStep: (by: 1 | -1) => void;
}

/** Lists the single events of an election, and the durations that the members measured. */
export function EventsPane({
  view,
  marks,
  current,
  others,
  search,
  toolbar,
  onGo,
  onChoose,
  onStep,
}: EventsPaneProps) {
  const t = useTranslate();
  const unlisted = useMemo(() => view.marks.length - listedMarks(view).length, [view]);
  const showsAll = search.votes === 'all';
  const head = (
    <header className={`row ${css.bar}`}>
      <IconButton icon={ChevronLeft} label={t('failover.back')} onClick={() => onStep(-1)} />
      <IconButton icon={ChevronRight} label={t('failover.forward')} onClick={() => onStep(1)} />
      <Button aria-pressed={showsAll} onClick={() => onGo({ votes: showsAll ? undefined : 'all' })}>
        {t('failover.allVotes', { n: view.summary.marks - unlisted })}
      </Button>
      <CompareWith others={others} search={search} onGo={onGo} />
      <div className={`row ${css.tools}`}>{toolbar}</div>
    </header>
  );
  return (
    <Pane title={t('failover.marks')} head={head} className={css.explanation}>
      <UnseenVotes view={view} />
      <MarkList view={view} marks={marks} current={current} onChoose={onChoose} />
      <LaneFigures view={view} />
    </Pane>
  );
}

function UnseenVotes({ view: { marks } }: Pick<EventsPaneProps, 'view'>) {
  const tFailover = useFailoverTexts();
  if (marks.some(({ kind }) => kind === 'voteSent' || kind === 'voteReceived')) return null;
  if (marks.some(({ kind }) => kind === 'voteSeen'))
    return <p className="note">{tFailover('probedVotes')}</p>;
  return (
    <p className="note">
      {tFailover('noVotes')} <VisibilityLink />
    </p>
  );
}

function CompareWith({ others, search, onGo }: Pick<EventsPaneProps, 'others' | 'search' | 'onGo'>) {
  const tFailover = useFailoverTexts();
  const t = useTranslate();
  if (others.length === 0) return null;
  return (
    <label className="label row">
      {tFailover('compare')}
      <select value={search.vs ?? ''} onChange={({ target }) => onGo({ vs: target.value || undefined })}>
        <option value="">{tFailover('compareNone')}</option>
        {others.map((other) => (
          <option key={other.id} value={other.id}>
            {`${startText(other, t)} · ${other.toEpoch === null ? tFailover('epochUnknown') : `e${other.toEpoch}`}`}
          </option>
        ))}
      </select>
    </label>
  );
}
