import type { ReactNode } from 'react';
import { escapeInvisible } from '../../path.ts';
import { useTableTexts } from '../table/en.ts';
import { Table } from '../table/table.tsx';
import { ZnodeName } from '../text/name.tsx';
import { Pane } from './pane.tsx';
import css from './ranking-list.module.css';

/** CSS class of the summary column that a list page shows while no row is selected. */
export const answersCss = css.answers;

export interface RankingItem {
  /** Identifies the row. Defaults to `name`. */
  readonly key?: string;
  /** A path, an id or another name. */
  readonly name: string;
  /** The session's role in its application, such as Kafka's "broker 3". Shown instead of `name`. */
  readonly role?: string | undefined;
  readonly aside?: string | null;
  /** Length of the bar, 0 to 1. */
  readonly share: number;
  /** Short label that flags the row as a problem; shown after the name. */
  readonly problem?: string | null;
  /** The formatted value of the row. */
  readonly figure: ReactNode;
  readonly onPick: () => void;
}

export interface RankingListProps {
  readonly title: string;
  readonly caption?: string | null;
  /** Shown if there are no rows. Without it, an empty ranking is left out. */
  readonly none?: string;
  readonly rows: readonly RankingItem[];
}

/** A short ranking, such as the sessions with the most ephemeral znodes. */
export function RankingList({ title, caption, none, rows }: RankingListProps) {
  const t = useTableTexts();
  if (rows.length === 0 && none === undefined) return null;
  return (
    <Pane title={title} caption={caption}>
      <Table
        label={title}
        className={css.rows}
        isHeadUnseen
        rows={rows}
        rowKey={({ key, name }) => key ?? name}
        rowData={({ problem }) => ({ 'data-problem': Boolean(problem) })}
        empty={none}
        onOpen={({ onPick }) => onPick()}
        columns={[
          {
            head: t('name'),
            fit: 'fill',
            title: ({ name }) => escapeInvisible(name),
            cell: ({ key: _, ...row }) => <Label {...row} />,
          },
          {
            head: t('value'),
            variant: 'number',
            cell: ({ share, figure }) => (
              <span className={css.value}>
                <span className={css.bar} aria-hidden="true">
                  <span style={{ width: `${Math.round(Math.min(1, Math.max(0, share)) * 100)}%` }} />
                </span>
                <span className={css.figure}>{figure}</span>
              </span>
            ),
          },
        ]}
      />
    </Pane>
  );
}

/** Shows a row's name. If the name is a long path, the parent path is truncated so that the last segment is visible. */
function Label({ name, role, problem, aside }: RankingItem) {
  const slash = Math.max(0, name.lastIndexOf('/'));
  return (
    <span className={css.name}>
      {role === undefined ? (
        <span className={`mono ${css.path}`}>
          <span className="cut">
            <ZnodeName of={name.slice(0, slash)} />
          </span>
          <span className="cut">
            <ZnodeName of={name.slice(slash)} />
          </span>
        </span>
      ) : (
        <span className="cut">{role}</span>
      )}
      {problem ? <strong className={css.figure}>{problem}</strong> : null}
      {aside ? (
        <span className={`mono cut soft ${css.aside}`} title={aside}>
          {aside}
        </span>
      ) : null}
    </span>
  );
}
