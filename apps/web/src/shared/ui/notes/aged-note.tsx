import { formatAge, formatTime } from '../../i18n/format.ts';
import { useTranslate } from '../../i18n/language.ts';
import { useClockValue, useServerNowMs } from '../../stores/clock.ts';
import { isReadingOff } from '../../stores/disabled-reason.ts';
import { useStream } from '../../stores/stream-store.ts';
import css from './aged-note.module.css';

/** A shorter gap, such as that of an election, gets no note, because the note moves the rows below it, ms. */
const NOTED_MS = 5_000;

/** Says how old the displayed data is, while there is no quorum or the watch is behind. */
export function AgedNote({ readAtMs }: { readonly readAtMs: number | null }) {
  const isOff = useStream(isReadingOff);
  const sinceMs = useStream(({ link, ensemble }) =>
    link.state === 'live' ? ensemble?.client.behindSinceMs : undefined,
  );
  const isLate = useClockValue((nowMs) => nowMs - (sinceMs ?? nowMs) >= NOTED_MS);
  return (isOff || isLate) && readAtMs !== null ? <Aged readAtMs={sinceMs ?? readAtMs} /> : null;
}

function Aged({ readAtMs }: { readonly readAtMs: number }) {
  const t = useTranslate();
  const nowMs = useServerNowMs();
  return (
    <p className={css.note} data-testid="aged">
      {t('aged.read', { time: formatTime(readAtMs), age: formatAge(nowMs - readAtMs, t) })}
    </p>
  );
}
