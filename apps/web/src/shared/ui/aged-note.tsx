import { formatAge, formatTime } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { useServerNowMs } from '../stores/clock.ts';
import { useLive } from '../stores/live.ts';
import { isReadingOff, useWriteBlock } from '../stores/write-block.ts';
import css from './aged-note.module.css';

/** While there is no quorum, shows a note that writing is disabled and how old the displayed data is. */
export function AgedNote({ readAtMs }: { readonly readAtMs: number | null }) {
  const isOff = useLive(isReadingOff);
  return isOff ? <Aged readAtMs={readAtMs} /> : null;
}

function Aged({ readAtMs }: { readonly readAtMs: number | null }) {
  const t = useTranslate();
  // The note is about the ensemble's state, so ask with the right that everybody has.
  const block = useWriteBlock('view');
  const nowMs = useServerNowMs();
  return (
    <p className={css.note} data-testid="aged">
      {readAtMs === null
        ? ''
        : `${t('aged.read', { time: formatTime(readAtMs), age: formatAge(nowMs - readAtMs, t) })} `}
      {block}
    </p>
  );
}
