import type { Finding } from '@vivarium/contract';
import { useState } from 'react';
import { useFindingTexts } from '../../shared/health/en.ts';
import { FindingLevelLabel, PendingLabel, useLocalText } from '../../shared/health/finding-parts.tsx';
import { usePendingProblems } from '../../shared/health/findings.ts';
import { Fix } from '../../shared/health/fix-steps.tsx';
import { MuteDialog } from '../../shared/health/mute-dialog.tsx';
import { MuteButtons, MutedBy, useMuting } from '../../shared/health/muting.tsx';
import { formatShortStamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import type { MenuItem } from '../../shared/ui/overlays/menu.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import { useApplicationsTexts } from './en.ts';
import css from './problems.module.css';
import { isMuted, type ShownProblem, useIsJudgedByHealth } from './shown-problems.ts';

/** More would push the tables off the screen. */
const SHOWN_AT_FIRST = 2;

/** Lists the problems of an application with their fixes. Renders nothing if there are none. */
export function ProblemsPane({ problems }: { readonly problems: readonly ShownProblem[] }) {
  const t = useApplicationsTexts();
  // The dialog keeps its own copy, so that typed text survives a finding that disappears for a moment.
  const [requested, setRequested] = useState<Finding | null>(null);
  const [isOpen, setOpen] = useState(false);
  const { muting, fault } = useMuting(setRequested);
  const more = problems.length - SHOWN_AT_FIRST;
  return (
    <>
      {problems.length === 0 ? null : (
        <Pane title={t('findings')} head={null}>
          <FaultNote fault={fault} />
          <ul>
            {problems.slice(0, isOpen ? undefined : SHOWN_AT_FIRST).map((problem) => (
              <Problem key={problem.id} problem={problem} muting={muting} />
            ))}
          </ul>
          {more > 0 ? (
            <Button variant="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {isOpen ? t('findings.fewer') : t('findings.more', { n: more })}
            </Button>
          ) : null}
        </Pane>
      )}
      {requested === null ? null : <MuteDialog finding={requested} onClose={() => setRequested(null)} />}
    </>
  );
}

interface ProblemProps {
  readonly problem: ShownProblem;
  readonly muting: (finding: Finding) => MenuItem[];
}

function Problem({ problem, muting }: ProblemProps) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const tFinding = useFindingTexts();
  const local = useLocalText();
  const isPast = usePastMoment() !== null;
  const { level, text, evidence, consequence, finding } = problem;
  const pending = usePendingProblems().find(({ id }) => id === problem.id && !isPast);
  const isPending = useIsJudgedByHealth() && finding === null;
  const isUrgent = level === 'now' && !isPending && !isMuted(problem);
  return (
    <li className={css.problem} data-rule={finding?.rule} data-urgent={isUrgent}>
      <div className={css.when}>
        <FindingLevelLabel level={level} isPending={isPending} />
        <span className="label">
          {finding && tApplications('seen.since', { time: formatShortStamp(finding.sinceMs) })}
          {finding === null &&
            (pending ? <PendingLabel problem={pending} /> : tApplications(isPast ? 'seen.then' : 'seen.now'))}
        </span>
        {finding && <MuteButtons items={muting(finding)} />}
      </div>
      <div>
        <h2>{local(text)}</h2>
        <p className="soft">{local(evidence) + t('between.sentences') + local(consequence)}</p>
        {finding && <MutedBy finding={finding} />}
      </div>
      <div>
        <strong>{tFinding('fix')}</strong>
        <Fix finding={problem} />
      </div>
    </li>
  );
}
