import type { ScenarioId } from '@vivarium/contract';
import { useEffect, useRef } from 'react';
import { useDemoTexts } from '../../shared/demo/en.ts';
import { useWriteDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { useTableTexts } from '../../shared/ui/table/en.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import { factSentence } from './fact-sentence.ts';
import css from './scenario.module.css';
import { stageOf } from './scenario-stage.ts';
import { useRunScenario, useScenario } from './use-scenario.ts';

export interface ScenarioPaneProps {
  readonly scenario: ScenarioId;
  /** Opens the recipe that the demo scenario uses. */
  readonly onShow: (path: string) => void;
}

const offsetText = (ms: number): string => `+${(ms / 1_000).toFixed(1)} s`;

/** Describes a demo scenario, runs it and lists its events. */
export function ScenarioPane({ scenario, onShow }: ScenarioPaneProps) {
  const t = useDemoTexts();
  const tTable = useTableTexts();
  const disabledReason = useWriteDisabledReason('operate');
  const run = useScenario();
  // When the run that was started from this pane reports the path of its recipe, the pane opens the recipe.
  const { submit, data: mine, fault } = useRunScenario();
  const facts = useRef<HTMLDivElement>(null);
  const shown = run?.scenario === scenario ? run : null;
  const stage = shown === null ? null : stageOf(shown);
  const count = shown?.facts.length ?? 0;
  useEffect(() => {
    const box = facts.current?.querySelector('table')?.parentElement;
    if (count > 0) box?.scrollTo({ top: box.scrollHeight });
  }, [count]);
  const show = useRef(onShow);
  show.current = onShow;
  const isMine = shown !== null && shown.id === mine?.id && shown.state === 'running';
  useEffect(() => {
    if (isMine && stage !== null) show.current(stage);
  }, [isMine, stage]);
  const isRunning = run?.state === 'running';
  return (
    <Pane title={t('textbook')} caption={t('textbook.caption')} className={css.pane}>
      <div className="note field">
        <h3>{t(`scenario.${scenario}`)}</h3>
        {shown === null ? <p>{t(`description.${scenario}`)}</p> : null}
        <span className="row">
          <Button disabled={isRunning} disabledReason={disabledReason} onClick={() => void submit(scenario)}>
            {t(isRunning && shown === null ? 'scenarioRunning' : 'runScenario')}
          </Button>
          {shown?.state === 'running' && stage !== null ? (
            <Button variant="quiet" onClick={() => onShow(stage)}>
              {t('show')}
            </Button>
          ) : null}
          {shown === null ? null : (
            <span className="label" data-testid="scenario-state" data-state={shown.state}>
              {t(`state.${shown.state}`)}
            </span>
          )}
        </span>
      </div>
      <FaultNote fault={fault} />
      {shown?.failure ? (
        <div className="caution">
          {t('failure')}
          <details>
            <summary>{t('failure.details')}</summary>
            <span lang="en">{shown.failure}</span>
          </details>
        </div>
      ) : null}
      {shown === null ? null : (
        <div ref={facts} className={css.facts}>
          <Table
            label={t('facts')}
            rows={shown.facts}
            rowData={({ what }) => ({ 'data-what': what })}
            empty=""
            isHeadUnseen
            columns={[
              {
                head: tTable('time'),
                variant: 'number',
                cell: ({ atMs }) => offsetText(atMs - shown.startedAtMs),
              },
              { head: tTable('event'), fit: 'wrap', cell: (fact) => factSentence(fact, t) },
            ]}
          />
        </div>
      )}
    </Pane>
  );
}
