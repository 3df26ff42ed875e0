import { type Format, type Problem, placeIn } from '@vivarium/values';
import { escapeInvisible } from '../../../../shared/path.ts';
import { Button } from '../../../../shared/ui/controls/button.tsx';
import css from '../node.module.css';
import { useValueTexts } from './en.ts';

interface ProblemNoteProps {
  readonly problem: Problem;
  /** The text as the editor shows it. */
  readonly text: string;
  readonly format: Format;
  /** Puts the caret at an offset of the text. Null if no editor shows it. */
  readonly onShow: ((at: number) => void) | null;
}

/** Names a mistake of an edited text, with its place. */
export function ProblemNote({
  problem: { cause, at, detail, step },
  text,
  format,
  onShow,
}: ProblemNoteProps) {
  const t = useValueTexts();
  const code = (detail.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  const fill = {
    ...placeIn(text, at),
    name: t(`name.${step ?? format}`),
    detail: escapeInvisible(detail.slice(0, 120)),
    code,
  };
  return (
    <p className={`caution ${css.problem}`} role="status" data-testid="problem">
      {t(`problem.${cause}`, fill)}{' '}
      {cause === 'unwritable' || onShow === null ? null : (
        <Button onClick={() => onShow(at)}>{t('problem.show')}</Button>
      )}
    </p>
  );
}
