import type { EventView } from '@vivarium/contract';
import { CircleDot, CirclePlus, CircleX, Ellipsis, EyeOff, Pencil, RefreshCw, Unplug } from 'lucide-react';
import { memo, useDeferredValue } from 'react';
import { type Explain, type Translate, useExplain, useTranslate } from '../i18n/language.ts';
import { isWithin, readable } from '../path.ts';
import { useOfNow } from '../stores/clock.ts';
import { useLive } from '../stores/live.ts';
import { useShorten } from '../stores/member-names.ts';
import { useTableTexts } from '../ui/table/en.ts';
import { LongTable } from '../ui/table/long-table.tsx';
import { ZnodeLink } from '../ui/znode-link.tsx';
import css from './event-list.module.css';

const ICONS = {
  znodeCreated: CirclePlus,
  znodeDeleted: CircleX,
  znodeChanged: Pencil,
  memberUp: CircleDot,
  memberDown: Unplug,
  memberUnreachable: EyeOff,
  modeChanged: CircleDot,
  sessionOpened: CircleDot,
  sessionLost: Unplug,
  changesMissed: RefreshCw,
  eventsThinned: Ellipsis,
} as const;

/** Lists the latest changes at and below a path, newest first; shows the text `none` if there are none. */
export function EventList({ under, none }: { readonly under: string; readonly none: string }) {
  const t = useTranslate();
  const tt = useTableTexts();
  // Deferred, so that a burst of new lines does not block a frame.
  const all = useDeferredValue(useLive((now) => (now.ensemble === null ? undefined : now.events)));
  return (
    <LongTable<EventView>
      label={t('events.title')}
      className={css.events}
      isHeadUnseen
      // Missed changes concern every folder; other events without a path are listed at the root.
      rows={all?.filter(({ path, what }) => what === 'changesMissed' || isWithin(path ?? '/', under))}
      question={under}
      rowKey={({ id }) => id}
      empty={none}
      loading={t('verdict.connecting')}
      columns={[
        { head: tt('time'), width: 76, look: 'number', cell: ({ atMs }) => <Age atMs={atMs} /> },
        { head: tt('event'), cell: (event) => <Line event={event} /> },
      ]}
    />
  );
}

/** Memoised, so that each new event does not re-render the existing lines. */
const Line = memo(function Line({ event }: { readonly event: EventView }) {
  const t = useTranslate();
  const shorten = useShorten();
  const explain = useExplain();
  const Icon = ICONS[event.what];
  const { what, path, count: n } = event;
  const detail = shorten(detailOf(event, explain));
  const text = t(`event.${what}`, { member: shorten(event.member ?? ''), detail, n });
  return (
    <div className={css.event} data-what={what} title={path ?? text}>
      <Icon size={14} />
      {path === null ? (
        <span className="cut">{text}</span>
      ) : (
        <>
          <ZnodeLink path={path} className={`mono ${css.path}`}>
            <span className="cut">{readable(path.slice(0, path.lastIndexOf('/')))}</span>
            <span className="cut">{readable(path.slice(path.lastIndexOf('/')))}</span>
          </ZnodeLink>
          <span className="soft">{n > 1 ? `${text} ×${n}` : text}</span>
        </>
      )}
    </div>
  );
});

/** Returns the new mode for a mode change, and the translated cause for any other event. */
export function detailOf({ what, detail, reason, mode }: EventView, explain: Explain): string {
  if (what === 'modeChanged') return mode ?? 'unknown';
  return explain({ cause: detail, reason: reason ?? null });
}

function Age({ atMs }: { readonly atMs: number }) {
  const t = useTranslate();
  const age = useOfNow((nowMs) => ageOf(nowMs - atMs, t));
  return <span className="soft">{age}</span>;
}

/** Formats an event's age for the narrow age column: now, −4 s, −7 m, −2 h. */
function ageOf(ageMs: number, t: Translate): string {
  const s = Math.floor(ageMs / 1_000);
  if (s < 1) return t('events.now');
  if (s < 60) return t('events.s', { n: s });
  if (s < 3_600) return t('events.m', { n: Math.floor(s / 60) });
  return t('events.h', { n: Math.floor(s / 3_600) });
}
