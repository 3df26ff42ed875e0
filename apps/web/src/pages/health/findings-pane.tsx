import { useNavigate, useSearch } from '@tanstack/react-router';
import type { Finding } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { needsAction, useFindings } from '../../shared/health/findings.ts';
import { MuteDialog } from '../../shared/health/mute-dialog.tsx';
import { SegmentedControl } from '../../shared/ui/button.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { useListKeys } from '../../shared/ui/list-keys.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { AdviceRow, useAdviceText } from './advice-row.tsx';
import { type FindingGroup, joinAlike } from './alike-advice.ts';
import { useHealthTexts } from './en.ts';
import { useFindingColumns } from './finding-columns.tsx';
import css from './health.module.css';
import { Symptoms } from './symptoms.tsx';

/**
 * Lists the open or the muted findings, worst first, each with its symptoms below it. Open advice takes one line each.
 * Without findings there is no pane, because the verdict says so.
 */
export function FindingsPane() {
  const t = useHealthTexts();
  const show = useSearch({ from: '/c/$conn/health', shouldThrow: false })?.show ?? 'open';
  const navigate = useNavigate({ from: '/c/$conn/health' });
  const findings = useFindings();
  const causes = findings.filter(({ symptomOf }) => symptomOf === undefined);
  const open = causes.filter(({ mute }) => mute === null);
  const muted = causes.filter(({ mute }) => mute !== null);
  const problems = open.filter(needsAction);
  const advice = joinAlike(open.filter((each) => !needsAction(each)));
  const counts = { open: problems.length + advice.length, muted: muted.length };
  const textOf = useAdviceText();
  // The dialog keeps its own copy, so that typed text survives a finding that disappears for a moment.
  const [muting, setMuting] = useState<FindingGroup | null>(null);
  const { columns, menu, fault } = useFindingColumns((finding) =>
    setMuting(advice.find(([first]) => first === finding) ?? [finding]),
  );
  const list = useRef<HTMLDivElement>(null);
  useListKeys(list);
  const hasChoice = muted.length > 0 || show === 'muted';
  const choice = hasChoice && (
    <SegmentedControl
      label={t('show')}
      value={show}
      options={(['open', 'muted'] as const).map((value) => ({
        value,
        text: t(`show.${value}`, { n: counts[value] }),
      }))}
      onChoose={(next) => void navigate({ search: next === 'muted' ? { show: next } : {}, replace: true })}
    />
  );
  const symptomsOf = (cause: Finding) => {
    const symptoms = findings.filter(({ symptomOf }) => symptomOf === cause.id);
    return symptoms.length === 0 ? null : <Symptoms key={cause.id} cause={cause} symptoms={symptoms} />;
  };
  const rows = show === 'muted' ? muted : problems;
  return (
    <>
      {causes.length === 0 && !hasChoice ? null : (
        <Pane title={t('findings')} caption={rows.length > 1 ? t('order') : null} end={choice}>
          <FaultNote fault={fault} />
          <div ref={list} className={css.findings}>
            {rows.length === 0 && show === 'open' ? null : (
              <Table
                label={t('findings')}
                rows={rows}
                columns={columns}
                menu={menu}
                rowKey={({ id }) => id}
                details={symptomsOf}
                isStacked
                isUrgent
                rowData={({ rule, level, mute }) => ({
                  'data-rule': rule,
                  'data-urgent': level === 'now' && mute === null,
                })}
                manual="health"
                empty={t('none.muted')}
              />
            )}
            {(show === 'open' ? advice : []).map((row) => (
              <AdviceRow key={row[0].id} row={row} muting={menu(row[0])}>
                {row.map(symptomsOf)}
              </AdviceRow>
            ))}
          </div>
        </Pane>
      )}
      {muting === null ? null : (
        <MuteDialog
          finding={muting[0]}
          alike={muting.slice(1)}
          text={textOf(muting)}
          onClose={() => setMuting(null)}
        />
      )}
    </>
  );
}
