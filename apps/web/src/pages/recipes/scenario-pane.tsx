import type { ScenarioId } from '@vivarium/contract';
import { Play } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useDemoTexts } from '../../shared/demo/en.ts';
import { useWriteBlock } from '../../shared/stores/write-block.ts';
import { Button } from '../../shared/ui/button.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { factSentence } from './fact-sentence.ts';
import css from './scenario.module.css';
import { stageOf } from './scenario-stage.ts';
import { useRunScenario, useScenario } from './use-scenario.ts';

export interface ScenarioPaneProps {
  readonly scenario: ScenarioId;
  /** Opens the recipe that the demo scenario uses. */
  readonly onShow: (path: string) => void;
}

/** Describes a demo scenario, runs it and lists its events. */
export function ScenarioPane({ scenario, onShow }: ScenarioPaneProps) {
  const dt = useDemoTexts();
  const block = useWriteBlock('operate');
  const run = useScenario();
  // When the run that was started from this pane reports the path of its recipe, the pane opens the recipe.
  const { submit, data: mine, fault } = useRunScenario();
  const facts = useRef<HTMLOListElement>(null);
  const shown = run?.scenario === scenario ? run : null;
  const stage = shown === null ? null : stageOf(shown);
  const count = shown?.facts.length ?? 0;
  useEffect(() => {
    if (count > 0) facts.current?.scrollTo({ top: facts.current.scrollHeight });
  }, [count]);
  const show = useRef(onShow);
  show.current = onShow;
  const isMine = shown !== null && shown.id === mine?.id && shown.state === 'running';
  useEffect(() => {
    if (isMine && stage !== null) show.current(stage);
  }, [isMine, stage]);
  const isRunning = run?.state === 'running';
  return (
    <Pane title={dt('textbook')} caption={dt('textbook.caption')} className={css.pane}>
      <div className={css.description}>
        <h3>{dt(`scenario.${scenario}`)}</h3>
        <p>{dt(`description.${scenario}`)}</p>
        <span className={css.act}>
          <Button
            disabled={isRunning || block !== null}
            title={block ?? undefined}
            onClick={() => void submit(scenario)}
          >
            <Play size={14} strokeWidth={1.75} aria-hidden="true" />
            {dt(isRunning ? 'scenarioRunning' : 'runScenario')}
          </Button>
          {shown?.state === 'running' && stage !== null ? (
            <Button look="quiet" onClick={() => onShow(stage)}>
              {dt('show')}
            </Button>
          ) : null}
          {shown === null ? null : (
            <span className="label" data-testid="scenario-state" data-state={shown.state}>
              {dt(`state.${shown.state}`)}
            </span>
          )}
        </span>
      </div>
      {fault === null ? null : <FaultNote fault={fault} />}
      {shown?.failure ? (
        <div className={css.failure}>
          {dt('failure')}
          <details>
            <summary>{dt('failure.details')}</summary>
            <span lang="en">{shown.failure}</span>
          </details>
        </div>
      ) : null}
      {shown === null ? null : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
        <ol ref={facts} className={css.facts} tabIndex={0} aria-label={dt('facts')}>
          {shown.facts.map((fact) => (
            <li key={fact.n} data-what={fact.what}>
              <span className="mono">{`+${((fact.atMs - shown.startedAtMs) / 1_000).toFixed(1)} s`}</span>
              <span>{factSentence(fact, dt)}</span>
            </li>
          ))}
        </ol>
      )}
    </Pane>
  );
}
