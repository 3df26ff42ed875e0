import { FORMATS, type Opened, STEPS, STEPS_MAX, type Step, viewOf } from '@vivarium/values';
import { Fragment } from 'react';
import { formatBytes } from '../../../../shared/i18n/format.ts';
import { useTranslate } from '../../../../shared/i18n/language.ts';
import { Button } from '../../../../shared/ui/controls/button.tsx';
import type { ViewParam } from '../../../../shared/url/tree-search.ts';
import { useValueTexts } from './en.ts';
import css from './value.module.css';

export interface ChainBarProps {
  readonly opened: Opened;
  /** Size of the stored value; null if the znode has no data. */
  readonly storedBytes: number | null;
  readonly isChosen: boolean;
  /** Undefined returns to detection. */
  readonly onChoose: (view: ViewParam | undefined) => void;
}

const ARROW = <span aria-hidden="true">→</span>;

/** Shows the steps from the stored bytes to the format. Each can be changed; what follows it is detected anew. */
export function ChainBar({ opened, storedBytes, isChosen, onChoose }: ChainBarProps) {
  const t = useTranslate();
  const tValue = useValueTexts();
  const { steps, format, content, refusal } = opened;
  const setStep = (at: number, step: string): void => {
    const before = steps.slice(0, at);
    if (step !== '') onChoose(viewOf([...before, step as Step]));
    else onChoose(at === steps.length - 1 ? viewOf(before, 'text') : viewOf(steps.toSpliced(at, 1)));
  };
  const setEnd = (choice: string): void => {
    const chosen = FORMATS.find((each) => each === choice);
    if (chosen === undefined) setStep(steps.length, choice);
    else onChoose(viewOf(steps, chosen));
  };
  const options = STEPS.map((step) => (
    <option key={step} value={step}>
      {tValue(`name.${step}`)}
    </option>
  ));
  return (
    <div className={`row label ${css.chain}`} data-testid="chain" data-view={opened.view}>
      {storedBytes === null || storedBytes === 0 ? (
        <span data-testid="guess">{tValue(storedBytes === null ? 'null' : 'empty')}</span>
      ) : (
        <span>
          {tValue('stored')} {formatBytes(storedBytes, t)}
        </span>
      )}
      {steps.map((step, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a step is identified by its position.
        <Fragment key={index}>
          {ARROW}
          <select
            aria-label={tValue('step', { n: index + 1 })}
            value={step}
            onChange={(event) => setStep(index, event.target.value)}
          >
            {options}
            <option value="">{tValue('remove')}</option>
          </select>
        </Fragment>
      ))}
      {ARROW}
      <select aria-label={tValue('viewAs')} value={format} onChange={(event) => setEnd(event.target.value)}>
        {FORMATS.map((each) => (
          <option key={each} value={each}>
            {tValue(`name.${each}`)}
          </option>
        ))}
        {steps.length < STEPS_MAX && refusal === null ? (
          <optgroup label={tValue('add')}>{options}</optgroup>
        ) : null}
      </select>
      <span className="label">
        {tValue(opened.unsure !== null ? 'guess' : isChosen ? 'chosen' : 'detected')}
        {steps.length > 0 && refusal === null
          ? tValue('decoded', { size: formatBytes(content.length, t) })
          : ''}
      </span>
      {isChosen ? <Button onClick={() => onChoose(undefined)}>{tValue('detect')}</Button> : null}
    </div>
  );
}
