import { useQuery } from '@tanstack/react-query';
import { Link, useSearch } from '@tanstack/react-router';
import type { MomentView, PastSteps } from '@vivarium/contract';
import { ChevronLeft, ChevronRight, History } from 'lucide-react';
import type { ReactNode } from 'react';
import { pastStepsQuery } from '../api/past.ts';
import { currentEnsemble } from '../http/address.ts';
import { formatAge, formatTime } from '../i18n/format.ts';
import { useLanguage, useTranslate } from '../i18n/language.ts';
import { useServerNowMs } from '../stores/clock.ts';
import { Button, buttonClass, IconButton } from '../ui/controls/button.tsx';
import { VisibilityLink } from '../ui/links/visibility-link.tsx';
import { BROWSING_MS, useDebounced } from '../ui/loading/use-debounced.ts';
import { useGoToMoment } from '../url/moment-search.ts';
import type { PastMoment } from '../url/past-moment.ts';
import { usePastTexts } from './en.ts';
import css from './past.module.css';
import { formatDate, formatDay } from './past-day.ts';

interface BandProps {
  readonly title: ReactNode;
  readonly caption?: ReactNode | undefined;
  /** Controls to render before the button that returns to the live view. */
  readonly children?: ReactNode;
  readonly onLive: () => void;
}

/** Banner above a page that shows a past state. */
export function Band({ title, caption, children, onLive }: BandProps) {
  const t = usePastTexts();
  return (
    <section aria-label={t('region')} className={css.band} data-testid="past-band">
      <History size={20} />
      <h1>{title}</h1>
      {caption === undefined ? null : <span className={css.caption}>{caption}</span>}
      <div className={css.acts}>
        {children}
        <Button onClick={onLive}>
          {t('live')} <kbd className="label unseen-on-phone">Esc</kbd>
        </Button>
      </div>
    </section>
  );
}

export interface PastBandProps {
  readonly moment: PastMoment;
  readonly isFuzzy: boolean;
  /** Whether the user has picked another point in time, which is still loading. */
  readonly isLeaving: boolean;
  readonly onLive: () => void;
}

/** Banner with the past time being viewed, and buttons for the previous and next change in the selected subtree. */
export function PastBand({ moment, isFuzzy, isLeaving, onLive }: PastBandProps) {
  const t = usePastTexts();
  const tCommon = useTranslate();
  const language = useLanguage();
  const nowMs = useServerNowMs();
  const { zxid, atMs, backup } = moment;
  const time = atMs === null ? zxid : formatTime(atMs);
  const title = backup !== undefined ? 'backup.title' : atMs === null ? 'asOfZxid' : 'asOf';
  const [before, after] = t(title, { zxid: '\0', time: '\0' }).split('\0');
  return (
    <Band
      title={
        <>
          {before}
          <span data-testid="past-time">{time}</span>
          {after}
        </>
      }
      caption={
        <span title={zxid}>
          {isFuzzy
            ? t('fuzzy')
            : atMs === null
              ? t('readOnly')
              : t(backup?.isExact === false ? 'backup.inexact' : 'facts', {
                  day: formatDay(atMs, language),
                  age: formatAge(nowMs - atMs, tCommon),
                })}
        </span>
      }
      onLive={onLive}
    >
      {backup === undefined ? <Steps zxid={isLeaving ? null : zxid} /> : null}
    </Band>
  );
}

/** Buttons that jump to the last change before `zxid` and the first after it. `zxid` is null while loading. */
function Steps({ zxid }: { readonly zxid: string | null }) {
  const t = usePastTexts();
  const search = useSearch({ strict: false });
  const path = search.path ?? '/';
  const settled = useDebounced(path, BROWSING_MS);
  const { data } = useQuery({ ...pastStepsQuery(zxid, path), enabled: path === settled });
  return (
    <>
      <Step way="before" txn={data?.before} Icon={ChevronLeft} name={t('before')} none={t('before.none')} />
      <Step way="after" txn={data?.after} Icon={ChevronRight} name={t('after')} none={t('after.none')} />
    </>
  );
}

interface StepProps {
  readonly way: keyof PastSteps;
  /** Transaction that the button jumps to; undefined while loading. */
  readonly txn: PastSteps['before'] | undefined;
  readonly Icon: typeof ChevronLeft;
  readonly name: string;
  readonly none: string;
}

function Step({ way, txn, Icon, name, none }: StepProps) {
  const travel = useGoToMoment();
  return (
    <IconButton
      icon={Icon}
      label={name}
      disabled={txn === undefined}
      disabledReason={txn === null ? none : null}
      data-step={way}
      onClick={() => txn && travel(txn.zxid, true)}
    />
  );
}

/** Banner for a point in time that the recorded history does not cover. Offers to jump to the oldest available time. */
export function MissingBand({ view, onLive }: { readonly view: MomentView; readonly onLive: () => void }) {
  const t = usePastTexts();
  const language = useLanguage();
  const travel = useGoToMoment();
  const { from, state } = view;
  const fromMs = from?.atMs ?? null;
  const title =
    state === 'gap'
      ? t('gap.title')
      : fromMs === null
        ? t('early.none')
        : t('early.title', { day: formatDate(fromMs, language), time: formatTime(fromMs) });
  return (
    <Band title={title} caption={state === 'gap' ? t('gap.why') : undefined} onLive={onLive}>
      {from === null ? null : <Button onClick={() => travel(from.zxid)}>{t('early.go')}</Button>}
    </Band>
  );
}

/**
 * Banner saying that the page shows live data. Past states are recorded only through the observer tap (the feed of
 * transactions), which is not available.
 */
export function NoTapBand({ onLive }: { readonly onLive: () => void }) {
  const t = usePastTexts();
  return (
    <Band title={t('noTap.title')} caption={t('noTap.why')} onLive={onLive}>
      <VisibilityLink />
      <Link to="/c/$conn/audit" params={{ conn: currentEnsemble }} className={buttonClass()}>
        {t('noTap.audit')}
      </Link>
    </Band>
  );
}
