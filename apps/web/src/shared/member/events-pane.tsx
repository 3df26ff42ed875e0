import { Link } from '@tanstack/react-router';
import type { EventView } from '@vivarium/contract';
import { CircleDot, CirclePlus, CircleX, Ellipsis, EyeOff, Pencil, RefreshCw, Unplug } from 'lucide-react';
import { memo, type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { type Explain, type Translate, useExplain, useTranslate } from '../i18n/language.ts';
import { readable, shortPath } from '../path.ts';
import { useStore } from '../store.ts';
import { useOfNow } from '../stores/clock.ts';
import { isImportant, live } from '../stores/live.ts';
import { useShorten } from '../stores/member-names.ts';
import { Choice } from '../ui/button.tsx';
import { Pane } from '../ui/pane.tsx';
import { useSize } from '../ui/use-size.ts';
import { here } from '../wire/address.ts';
import css from './member.module.css';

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

/** Height of a line, as in the style sheet, px. */
const LINE_PX = 24;
/** Width of everything in an event's line except the path (age, icon, verb and count), px. */
const BESIDE_PATH_PX = 190;
/** Width of a character in the monospace font, px. */
const CHAR_PX = 7.2;
const PATH_CHARS_MIN = 22;

type Shown = 'important' | 'all';

export interface EventsPaneProps {
  /** Initial filter. */
  readonly first: Shown;
  /** Content to show instead of the event list while the filter is "Important". */
  readonly important?: ReactNode;
  /** Footer to render below the list. */
  readonly foot?: ReactNode;
}

/**
 * Lists events, newest first. The filter "Important" shows member and session events; "All" also shows writes to
 * znodes.
 */
export function EventsPane({ first, important, foot }: EventsPaneProps) {
  const t = useTranslate();
  // Deferred, so that a burst of new lines does not block a frame.
  const all = useDeferredValue(useStore(live, (now) => now.events));
  const [shown, setShown] = useState(first);
  const events = useMemo(() => (shown === 'all' ? all : all.filter(isImportant)), [all, shown]);
  return (
    <Pane
      title={t('events.title')}
      caption={t('events.order')}
      className={css.events}
      end={
        <Choice
          label={t('events.shown')}
          value={shown}
          onChoose={setShown}
          options={(['important', 'all'] as const).map((value) => ({ value, text: t(`events.${value}`) }))}
        />
      }
    >
      {shown === 'important' && important !== undefined ? (
        important
      ) : (
        <EventList events={events} none={t('events.none')} />
      )}
      {foot}
    </Pane>
  );
}

/** Lists events; shows the text `none` if there are none. */
export function EventList({
  events,
  none,
}: {
  readonly events: readonly EventView[];
  readonly none: string;
}) {
  const t = useTranslate();
  // Defer this value like the events. Otherwise the empty-list message would flash before the events render.
  const isKnown = useDeferredValue(useStore(live, (now) => now.ensemble !== null));
  const [isScrolled, setScrolled] = useState(false);
  // Until the user scrolls down, render only the lines that fit. Each line has a link and an icon, which are costly.
  const [list, { width, height }] = useSize<HTMLOListElement>({ width: 0, height: 0 });
  const pathChars = Math.max(PATH_CHARS_MIN, Math.floor((width - BESIDE_PATH_PX) / CHAR_PX));
  const inSight = isScrolled ? events.length : Math.ceil(height / LINE_PX) + 1;
  return (
    <>
      {events.length === 0 ? <p className="note">{isKnown ? none : t('verdict.connecting')}</p> : null}
      <ol
        ref={list}
        className={css.list}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
        tabIndex={0}
        aria-label={t('events.title')}
        onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollTop > 0)}
      >
        {events.slice(0, inSight).map((event) => (
          <Line key={event.id} event={event} pathChars={pathChars} />
        ))}
        {events.length > inSight ? (
          <li aria-hidden="true" style={{ height: (events.length - inSight) * LINE_PX }} />
        ) : null}
      </ol>
    </>
  );
}

interface LineProps {
  readonly event: EventView;
  readonly pathChars: number;
}

/** One line of the event list. Memoised, so that each new event does not re-render the existing lines. */
const Line = memo(function Line({ event, pathChars }: LineProps) {
  const t = useTranslate();
  const shorten = useShorten();
  const explain = useExplain();
  const Icon = ICONS[event.what];
  return (
    <li className={css.event} data-what={event.what}>
      <Age atMs={event.atMs} />
      <Icon size={14} strokeWidth={1.75} aria-hidden="true" />
      {event.path === null ? (
        <span className={css.text}>
          {t(`event.${event.what}`, {
            member: shorten(event.member ?? ''),
            detail: shorten(detailOf(event, explain)),
            n: event.count,
          })}
        </span>
      ) : (
        <span className={css.text}>
          <Link
            to="/c/$conn/tree"
            params={{ conn: here }}
            search={{ path: event.path }}
            className={`mono cut ${css.path}`}
            title={event.path}
          >
            {shortPath(readable(event.path), pathChars)}
          </Link>
          <span className={css.verb}>
            {t(`event.${event.what}`)}
            {event.count > 1 ? ` ×${event.count}` : ''}
          </span>
        </span>
      )}
    </li>
  );
});

/** Returns the new mode for a mode change, and the translated cause for any other event. */
export function detailOf({ what, detail, reason, mode }: EventView, explain: Explain): string {
  if (what === 'modeChanged') return mode ?? 'unknown';
  return explain({ cause: detail, reason: reason ?? null });
}

function Age({ atMs }: { readonly atMs: number }) {
  const t = useTranslate();
  const skewMs = useStore(live, (now) => now.skewMs);
  const age = useOfNow((nowMs) => ageOf(nowMs + skewMs - atMs, t));
  return <span className={`mono ${css.when}`}>{age}</span>;
}

/** Formats an event's age for the narrow age column: now, −4 s, −7 m, −2 h. */
function ageOf(ageMs: number, t: Translate): string {
  const s = Math.floor(ageMs / 1_000);
  if (s < 1) return t('events.now');
  if (s < 60) return t('events.s', { n: s });
  if (s < 3_600) return t('events.m', { n: Math.floor(s / 60) });
  return t('events.h', { n: Math.floor(s / 3_600) });
}
