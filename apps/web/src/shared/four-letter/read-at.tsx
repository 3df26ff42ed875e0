import { formatAge } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { useServerNowMs } from '../stores/clock.ts';
import { Button } from '../ui/controls/button.tsx';
import { useFourLetterTexts } from './en.ts';

/** The age of a list, and a button that reads it again. */
export function ReadAt({
  atMs,
  onAgain,
}: {
  readonly atMs: number | undefined;
  readonly onAgain: () => void;
}) {
  const t = useTranslate();
  const tCommand = useFourLetterTexts();
  const nowMs = useServerNowMs();
  return (
    <>
      {atMs === undefined ? null : (
        <span className="label">{tCommand('readAt', { age: formatAge(nowMs - atMs, t) })}</span>
      )}
      <Button onClick={onAgain}>{tCommand('again')}</Button>
    </>
  );
}
