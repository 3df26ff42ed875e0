import type { SeriesPage } from '@vivarium/contract';
import { useMemo } from 'react';
import { PathLink } from '../../shared/ui/links.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import type { AnswerText } from './answer-text.ts';
import type { Question } from './chart-kinds.ts';
import { ChartRow, type ChartRowProps } from './chart-row.tsx';
import { chartsOf } from './charts.ts';
import { useMetricsTexts } from './en.ts';
import css from './metrics.module.css';
import { TimeAxis } from './time-axis.tsx';

export interface QuestionPaneProps extends Omit<ChartRowProps, 'chart' | 'members' | 'fromMs' | 'count'> {
  readonly question: Question;
  readonly answer: AnswerText;
  readonly page: SeriesPage;
  readonly isJoined: boolean;
}

/** Section of the Metrics page: a question about the ensemble, its answer, and the supporting charts. */
export function QuestionPane({ question, answer, page, isJoined, ...rest }: QuestionPaneProps) {
  const mt = useMetricsTexts();
  const charts = useMemo(() => chartsOf(page, question, isJoined), [page, question, isJoined]);
  const { fromMs, stepMs, count, members } = page;
  const window = useMemo(() => ({ fromMs, toMs: rest.toMs }), [fromMs, rest.toMs]);
  const title = mt(`ask.${question}`);
  const head = (
    <header className={css.head}>
      <h2>{title}</h2>
      <p data-tone={answer.tone}>
        {answer.path === undefined ? null : <PathLink path={answer.path} />}
        {answer.short === '' ? null : <strong>{answer.short}</strong>} {answer.more}
      </p>
    </header>
  );
  return (
    <Pane title={title} head={head} className={css.question}>
      {charts.map((chart) => (
        <ChartRow key={chart.kind.name} {...{ chart, members, fromMs, count }} {...rest} />
      ))}
      <TimeAxis window={window} marks={rest.marks} atMs={fromMs + (rest.step + 0.5) * stepMs} />
    </Pane>
  );
}
