import { type Bytes, decode, type Step, utf8, viewOf } from '@vivarium/values';
import { useMemo } from 'react';
import { escapeInvisible } from '../../../../shared/path.ts';
import { Button } from '../../../../shared/ui/controls/button.tsx';
import type { ViewParam } from '../../../../shared/url/tree-search.ts';
import css from '../node.module.css';
import { useValueTexts } from './en.ts';

interface CharsetQuestionProps {
  readonly stored: Bytes;
  /** The detected steps, up to the character set that is a guess. */
  readonly steps: readonly Step[];
  readonly onChoose: (view: ViewParam) => Promise<void>;
}

/** Asks for the character set, and shows how each one reads the first word that is not ASCII. */
export function CharsetQuestion({ stored, steps, onChoose }: CharsetQuestionProps) {
  const t = useValueTexts();
  const guess = steps.at(-1) as Step;
  const answers = useMemo(
    () =>
      [...new Set<Step>([guess, 'latin1', 'gbk'])].flatMap((step) => {
        const own = steps.with(-1, step);
        const { content, refusal } = decode(stored, own, false);
        const sample = /\w{0,8}\P{ASCII}[\w\P{ASCII}]{0,8}/u.exec(utf8.decode(content) ?? '')?.[0] ?? '';
        return refusal === null ? [{ step, sample, view: viewOf(own) }] : [];
      }),
    [stored, steps, guess],
  );
  return (
    <div className={`caution row ${css.ask}`} data-testid="charset-question">
      <p>{t('charset.ask', { name: t(`name.${guess}`) })}</p>
      {answers.map(({ step, sample, view }) => (
        <Button key={step} onClick={() => void onChoose(view).then(focusEditor)}>
          {t('charset.use', { name: t(`name.${step}`), sample: escapeInvisible(sample) })}
        </Button>
      ))}
    </div>
  );
}

/** The editor replaces the question in the next frame. */
const focusEditor = () => requestAnimationFrame(() => document.getElementById('editor')?.focus());
