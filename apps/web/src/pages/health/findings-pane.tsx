import { useNavigate, useSearch } from '@tanstack/react-router';
import type { Finding } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { shownStateOf, useFindings } from '../../shared/health/findings.ts';
import { MuteDialog } from '../../shared/health/mute-dialog.tsx';
import { useLive } from '../../shared/stores/live.ts';
import { Choice } from '../../shared/ui/button.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { useListKeys } from '../../shared/ui/list-keys.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useHealthTexts } from './en.ts';
import { useFindingColumns } from './finding-columns.tsx';
import css from './health.module.css';
import { Symptoms } from './symptoms.tsx';

/** Lists the open or the muted findings, worst first, each with its symptoms below it. */
export function FindingsPane() {
  const ht = useHealthTexts();
  const show = useSearch({ from: '/c/$conn/health', shouldThrow: false })?.show ?? 'open';
  const navigate = useNavigate({ from: '/c/$conn/health' });
  const isChecking = useLive((now) => shownStateOf(now) === 'checking');
  const findings = useFindings();
  const causes = findings.filter(({ symptomOf }) => symptomOf === undefined);
  const lists = {
    open: causes.filter(({ mute }) => mute === null),
    muted: causes.filter(({ mute }) => mute !== null),
  };
  // The dialog keeps its own copy, so that typed text survives a finding that disappears for a moment.
  const [muting, setMuting] = useState<Finding | null>(null);
  const rows = lists[show];
  const { columns, menu, fault } = useFindingColumns(setMuting);
  const list = useRef<HTMLDivElement>(null);
  useListKeys(list);
  const choice = (
    <Choice
      label={ht('show')}
      value={show}
      options={(['open', 'muted'] as const).map((value) => ({
        value,
        text: ht(`show.${value}`, { n: lists[value].length }),
      }))}
      onChoose={(next) => void navigate({ search: next === 'muted' ? { show: next } : {}, replace: true })}
    />
  );
  return (
    <Pane title={ht('findings')} caption={rows.length > 1 ? ht('order') : null} end={choice}>
      <FaultNote fault={fault} />
      <div ref={list} className={css.findings}>
        <Table
          label={ht('findings')}
          rows={rows}
          columns={columns}
          menu={menu}
          rowKey={({ id }) => id}
          details={(cause) => {
            const symptoms = findings.filter(({ symptomOf }) => symptomOf === cause.id);
            return symptoms.length === 0 ? null : <Symptoms cause={cause} symptoms={symptoms} />;
          }}
          isStacked
          isUrgent
          rowData={({ rule, level, mute }) => ({
            'data-rule': rule,
            'data-urgent': level === 'now' && mute === null,
          })}
          manual="health"
          empty={ht(show === 'open' && isChecking ? 'none.yet' : `none.${show}`)}
        />
      </div>
      {muting === null ? null : <MuteDialog finding={muting} onClose={() => setMuting(null)} />}
    </Pane>
  );
}
