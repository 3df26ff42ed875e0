import {
  type ControlBody,
  type EnsembleView,
  type Finding,
  type FixStep,
  stagesOf,
} from '@vivarium/contract';
import { TriangleAlert } from 'lucide-react';
import { controlText } from '../control/effect.ts';
import { useControlTexts } from '../control/en.ts';
import { needsIntent, useControl } from '../control/use-control.ts';
import { can } from '../stores/capabilities.ts';
import { useLive } from '../stores/live.ts';
import { Button } from '../ui/button.tsx';
import { FaultNote } from '../ui/fault-note.tsx';
import { useFindingTexts } from './en.ts';
import { Copyable, useLocalText } from './finding-parts.tsx';
import css from './fix-steps.module.css';

/** A summary shows this many steps at once, and folds more. */
const UNFOLDED_MAX = 2;

interface FixProps {
  readonly finding: Pick<Finding, 'fix' | 'copy' | 'steps'>;
  /** Folds a long list of steps, for a summary or for mere advice. */
  readonly isBrief?: boolean;
}

/** The fix of a finding: its steps, or what to look at. */
export function Fix({ finding: { fix, copy, steps = [] }, isBrief = false }: FixProps) {
  const ft = useFindingTexts();
  const local = useLocalText();
  const [first] = steps;
  if (first === undefined)
    return (
      <>
        {local(fix)}
        {copy === null ? null : <Copyable text={copy} />}
      </>
    );
  if (steps.length === 1) return <Step step={first} />;
  const list = first.stage === undefined ? <Steps steps={steps} /> : <Stages steps={steps} />;
  if (!isBrief || steps.length <= UNFOLDED_MAX) return list;
  return (
    <details className={css.folded}>
      <summary>{ft('steps', { n: steps.length })}</summary>
      {list}
    </details>
  );
}

/** Shows the first stage, and folds the later ones. */
function Stages({ steps }: { readonly steps: readonly FixStep[] }) {
  const ft = useFindingTexts();
  return stagesOf(steps).map((stage, at, { length }) => (
    <details key={stage[0]?.stage} className={css.folded} open={at === 0}>
      <summary>{ft('stage', { at: at + 1, n: length })}</summary>
      <Steps steps={stage} />
    </details>
  ));
}

function Steps({ steps }: { readonly steps: readonly FixStep[] }) {
  return (
    <ol className={css.steps}>
      {steps.map((step) => (
        <li key={step.text.en + step.copy}>
          <Step step={step} />
        </li>
      ))}
    </ol>
  );
}

/** The text of a step, with its command and its check. */
export function Step({ step: { action, text, copy, check, isLossy } }: { readonly step: FixStep }) {
  const ft = useFindingTexts();
  const local = useLocalText();
  return (
    <>
      {local(text)}
      {isLossy ? (
        <strong className={css.lossy}>
          <TriangleAlert size={13} />
          {ft('step.lossy')}
        </strong>
      ) : null}
      {copy === null ? null : <Copyable text={copy} />}
      {check === null ? null : <span className={css.check}>{ft('step.check', { check: local(check) })}</span>}
      {action.kind === 'control' ? <Controls controls={action.controls} /> : null}
    </>
  );
}

function Controls({ controls }: { readonly controls: readonly ControlBody[] }) {
  const ensemble = useLive((now) => now.ensemble);
  if (ensemble === null || !can(ensemble, 'controls')) return null;
  return <ControlButton ensemble={ensemble} controls={controls} />;
}

function ControlButton({ ensemble, controls }: { ensemble: EnsembleView; controls: readonly ControlBody[] }) {
  const ct = useControlTexts();
  const { act, block, fault, isSending } = useControl(ensemble);
  // A finding outlasts its cause by a moment. In that time, the action would restart a member that already runs.
  const isDone = controls.some((control) => needsIntent(ensemble, control));
  if (isDone) return null;
  return (
    <div className={css.control}>
      <Button look="primary" block={block} disabled={isSending} onClick={() => act(...controls)}>
        {controlText('act', ensemble, controls, ct)}
      </Button>
      <FaultNote fault={fault} />
    </div>
  );
}
