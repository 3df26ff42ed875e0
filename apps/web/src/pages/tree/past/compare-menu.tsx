import { useQuery } from '@tanstack/react-query';
import { ChevronDown, GitCompareArrows } from 'lucide-react';
import { useState } from 'react';
import { momentQuery } from '../../../shared/api/past.ts';
import { formatInputTime, formatTime } from '../../../shared/i18n/format.ts';
import { momentOf } from '../../../shared/past/moment-of.ts';
import { useLoggedSpan } from '../../../shared/past/use-logged-span.ts';
import { streamStore } from '../../../shared/stores/stream-store.ts';
import { Menu } from '../../../shared/ui/overlays/menu.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { usePastTreeTexts } from './en.ts';

/** Menu presets, ms. Each compares the displayed past tree with the tree this much later. */
const STEPS = { minute: 60_000, tenMinutes: 600_000, hour: 3_600_000, day: 86_400_000 } as const;

/** Returns the later moment to compare with, from the URL parameter `with`; null for the present. */
export function useComparisonMoment(): PastMoment | null {
  const { search } = useTreeParams();
  const later = search.with;
  const { data } = useQuery(momentQuery(later ?? null));
  return later === undefined ? null : momentOf(data);
}

/** Formats a point in the past as its time of day, or as its zxid if the time is unknown. */
export function momentText({ atMs, zxid }: PastMoment): string {
  return atMs === null ? zxid : formatTime(atMs);
}

export interface MomentPair {
  readonly moment: PastMoment;
  /** The later moment that the past tree is compared with; null for the present. */
  readonly later: PastMoment | null;
}

/** Menu for choosing the later point in time that the past tree is compared with. */
export function CompareMenu({ moment, later }: MomentPair) {
  const t = usePastTreeTexts();
  const { go } = useTreeParams();
  const [isAsking, setAsking] = useState(false);
  // Without a recorded history, a backup can only be compared with the present.
  const hasHistory =
    useQuery({ ...momentQuery('0'), enabled: moment.backup !== undefined }).data?.from != null;
  const nowMs = useLoggedSpan()?.toMs ?? Date.now() + streamStore.get().skewMs;
  const compareWith = (ms: number | undefined): void => {
    setAsking(false);
    void go({ with: ms === undefined ? undefined : String(ms) });
  };
  const { atMs } = moment;
  const steps = atMs === null ? [] : (Object.keys(STEPS) as (keyof typeof STEPS)[]);
  const face = later === null ? t('tree.now') : momentText(later);
  if (moment.backup !== undefined && later === null && !hasHistory) return null;
  return (
    <div className="row">
      <Menu
        id="compare-with"
        label={t('compare.with', { time: face })}
        face={
          <>
            <GitCompareArrows size={14} />
            <span className="unseen-on-phone">{t('compare.with', { time: face })}</span>
            <ChevronDown size={12} />
          </>
        }
        items={[
          { id: 'now', text: t('tree.now'), run: () => compareWith(undefined) },
          ...steps.map((step) => ({
            id: step,
            text: t(`compare.${step}`),
            disabled: (atMs ?? 0) + STEPS[step] > nowMs,
            run: () => compareWith((atMs ?? 0) + STEPS[step]),
          })),
          { id: 'other', text: t('compare.other'), run: () => setAsking(true) },
        ]}
      />
      {isAsking ? (
        <input
          type="datetime-local"
          step={1}
          className="mono"
          aria-label={t('compare.other')}
          // biome-ignore lint/a11y/noAutofocus: it replaces the menu that was just used.
          autoFocus
          defaultValue={formatInputTime(later?.atMs ?? nowMs)}
          onKeyDown={(event) => {
            if (event.key === 'Escape') {
              event.stopPropagation();
              setAsking(false);
            }
            const ms = Date.parse(event.currentTarget.value);
            if (event.key === 'Enter' && !Number.isNaN(ms)) compareWith(ms);
          }}
          onBlur={(event) => {
            const ms = Date.parse(event.currentTarget.value);
            if (isAsking && !Number.isNaN(ms)) compareWith(ms);
          }}
        />
      ) : null}
      {later !== null &&
      (moment.backup ?? later.backup) === undefined &&
      Number(later.zxid) <= Number(moment.zxid) ? (
        <span className="label">{t('compare.earlier')}</span>
      ) : null}
    </div>
  );
}
