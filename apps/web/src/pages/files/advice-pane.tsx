import type { AdviceStep, FilesVerdict, RepairResult } from '@vivarium/contract';
import { useState } from 'react';
import { Copyable, useLocalText } from '../../shared/health/finding-parts.tsx';
import { ProcedureLink } from '../../shared/health/fix-steps.tsx';
import { escapeInvisible } from '../../shared/path.ts';
import { createStore, useStore } from '../../shared/store.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Callout } from '../../shared/ui/layout/facts.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useFilesTexts } from './en.ts';
import css from './files.module.css';
import { RepairDialog } from './repair-dialog.tsx';

/** The last repair. Its steps are still needed after a visit to another page. */
const repaired = createStore<RepairResult | null>(null);

/** The advice on these files, and the repair into a copy. */
export function AdvicePane({ verdict: { advice } }: { readonly verdict: FilesVerdict }) {
  const t = useFilesTexts();
  const local = useLocalText();
  const disabledReason = useRightDisabledReason('export');
  const [isRepairing, setRepairing] = useState(false);
  const result = useStore(repaired, (state) => state);
  const { repair } = advice;
  const onRepaired = (next: RepairResult): void => {
    repaired.set(next);
    setRepairing(false);
  };
  return (
    <Pane title={t('advice')} caption={local(advice.loss)}>
      <div className={css.body}>
        <Callout title={local(advice.title)}>{local(advice.reason)}</Callout>
        <Steps steps={advice.steps} />
      </div>
      {repair === null ? null : (
        <div className={`row ${css.foot}`}>
          <p className={repair.isAdvised ? undefined : 'soft'}>{local(repair.text)}</p>
          <Button
            variant={repair.isAdvised && result === null ? 'primary' : 'plain'}
            disabledReason={disabledReason}
            onClick={() => setRepairing(true)}
          >
            {t('repair')}
          </Button>
        </div>
      )}
      <div aria-live="polite">
        {result === null ? null : (
          <div className={css.body} data-testid="repaired" ref={scrollIntoView}>
            <Callout title={t('repair.done')}>
              <span className="mono">{escapeInvisible(result.to)}</span>
            </Callout>
            <Steps steps={result.steps} />
          </div>
        )}
      </div>
      {isRepairing && repair !== null ? (
        <RepairDialog repair={repair} onRepaired={onRepaired} onClose={() => setRepairing(false)} />
      ) : null}
    </Pane>
  );
}

const scrollIntoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' });

function Steps({ steps }: { readonly steps: readonly AdviceStep[] }) {
  const local = useLocalText();
  if (steps.length === 0) return null;
  return (
    <ol className={css.steps}>
      {steps.map(({ text, command, procedure }) => (
        <li key={text.en + command}>
          <p>{procedure === undefined ? local(text) : <ProcedureLink procedure={procedure} />}</p>
          {command === null ? null : <Copyable text={command} />}
        </li>
      ))}
    </ol>
  );
}
