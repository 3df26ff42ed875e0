import type { Finding, HealthView } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { needsAction, useFindings, usePendingProblems } from '../../shared/health/findings.ts';
import { MuteDialog } from '../../shared/health/mute-dialog.tsx';
import { useMuting } from '../../shared/health/muting.tsx';
import { SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { useListKeys } from '../../shared/ui/keyboard/list-keys.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { type FindingGroup, joinAlike } from './alike-advice.ts';
import { useHealthTexts } from './en.ts';
import { FindingRow } from './finding-row.tsx';
import { OutageGaps } from './outage-gaps.tsx';
import { Symptoms } from './symptoms.tsx';
import { useHealthSearch } from './use-health-search.ts';
import { useRowText } from './use-row-text.ts';

/** Lists the problems by level, with pending ones last in theirs, then advice; or the muted findings. Each has its symptoms below it. */
export function FindingsPane({ checks }: { readonly checks: HealthView | undefined }) {
  const t = useHealthTexts();
  const [{ show = 'open' }, go] = useHealthSearch();
  const all: readonly Finding[] = [...useFindings(), ...usePendingProblems()];
  const causes = all.filter(({ symptomOf }) => symptomOf === undefined);
  const problems = ['now', 'soon'].flatMap((level) =>
    causes.filter((each) => each.level === level && needsAction(each)),
  );
  const advice = joinAlike(causes.filter(({ level, mute }) => level === 'advice' && mute === null));
  const alone = (finding: Finding): FindingGroup => [finding];
  const rows = {
    open: [...problems.map(alone), ...advice],
    muted: causes.filter(({ mute }) => mute !== null).map(alone),
  };
  const textOf = useRowText();
  // The dialog keeps its own copy, so that typed text survives a finding that disappears for a moment.
  const [toMute, setToMute] = useState<FindingGroup | null>(null);
  const { muting, fault } = useMuting((finding) =>
    setToMute(advice.find(([first]) => first === finding) ?? [finding]),
  );
  const list = useRef<HTMLUListElement>(null);
  useListKeys(list);
  const hasChoice = rows.muted.length > 0 || show === 'muted';
  const choice = hasChoice && (
    <SegmentedControl
      label={t('show')}
      value={show}
      options={(['open', 'muted'] as const).map((value) => ({
        value,
        text: t(`show.${value}`, { n: rows[value].length }),
      }))}
      onChoose={(next) => go({ show: next === 'muted' ? next : undefined })}
    />
  );
  const symptomsOf = (cause: Finding) => {
    const symptoms = all.filter(({ symptomOf }) => symptomOf === cause.id);
    return symptoms.length === 0 ? null : <Symptoms key={cause.id} cause={cause} symptoms={symptoms} />;
  };
  return (
    <>
      {causes.length === 0 && !hasChoice ? null : (
        <Pane title={t('findings')} end={choice}>
          <FaultNote fault={fault} />
          {show === 'muted' && rows.muted.length === 0 ? <p className="note">{t('none.muted')}</p> : null}
          <ul ref={list}>
            {rows[show].map((row, index) => (
              <FindingRow
                key={row[0].id}
                row={row}
                muting={muting(row[0])}
                isOpenByDefault={show === 'muted' || (index === 0 && problems.length > 0)}
              >
                {row.map(symptomsOf)}
                <OutageGaps checks={checks} cause={row[0]} problems={all} />
              </FindingRow>
            ))}
          </ul>
        </Pane>
      )}
      {toMute === null ? null : (
        <MuteDialog
          finding={toMute[0]}
          alike={toMute.slice(1)}
          text={textOf(toMute)}
          onClose={() => setToMute(null)}
        />
      )}
    </>
  );
}
