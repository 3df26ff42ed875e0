import { Link, useNavigate } from '@tanstack/react-router';
import type { OutlineApplication, OutlineView } from '@vivarium/contract';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatBytes, formatCount } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { compareNames, isWithin } from '../../shared/path.ts';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { type Column, Table, UnknownValue } from '../../shared/ui/table/table.tsx';
import { ZnodeName } from '../../shared/ui/text/name.tsx';
import { type Description, pageOf, treeProblemOf } from './describe.ts';
import { useOverviewTexts } from './en.ts';
import css from './list.module.css';
import { PaceBars, WriteRateLabel } from './pace.tsx';
import { type TreeProblem, worstFirst } from './tree-problem.ts';
import { isInexact, znodeCountText } from './znode-count.ts';

export interface ApplicationsListProps {
  readonly outline: OutlineView;
  readonly describe: (application: OutlineApplication) => Description;
  readonly troubles: readonly TreeProblem[];
  /**
   * Whether to show the znodes of each application's subtree below its row. If the tree is large, summaries of smaller
   * subtrees are shown instead of single znodes.
   */
  readonly hasParts: boolean;
  /** False while the outline is not current, because its rates and idle times describe the present. */
  readonly hasWrites: boolean;
}

/** Lists the main subtrees with their sizes and write rates. Phones show it instead of the drawing. */
export function ApplicationsList({
  outline,
  describe,
  troubles,
  hasParts,
  hasWrites,
}: ApplicationsListProps) {
  const t = useOverviewTexts();
  const navigate = useNavigate();
  const { applications, others } = outline;
  const rows = worstFirst(applications, (application) => {
    const description = describe(application);
    return { trouble: treeProblemOf(troubles, application.path, description), ids: description.ids };
  });
  const linkTo = (application: OutlineApplication) => {
    const description = describe(application);
    return pageOf(description, treeProblemOf(troubles, application.path, description)) ?? inTree(application);
  };
  const name = (application: OutlineApplication) => {
    const { path } = application;
    const description = describe(application);
    const { kind, sentence } = description;
    const problem = treeProblemOf(troubles, path, description);
    return (
      <Link {...linkTo(application)} className={css.text}>
        <span className="row">
          {problem === null ? null : <StatusIcon level={problem.level} />}
          <b className="mono">
            <ZnodeName of={path} />
          </b>
          <span className="label">{kind?.name}</span>
        </span>
        <span className="soft">{problem?.text ?? sentence}</span>
      </Link>
    );
  };
  const pace = (application: OutlineApplication) => (
    <span className={`label ${css.pace}`}>
      <PaceBars pace={application.pace} isBusy={(application.writesPerMinute ?? 0) > 60} />
      <WriteRateLabel application={application} />
    </span>
  );
  const writes: Column<OutlineApplication> = {
    head: t('column.writes'),
    value: ({ writesPerMinute }) => writesPerMinute,
    cell: pace,
    variant: 'number',
  };
  return (
    <Table
      label={t('applications')}
      rows={rows}
      rowKey={({ path }) => path}
      details={(application) => hasParts && <Parts outline={outline} application={application} />}
      onOpen={(application) => void navigate(linkTo(application))}
      columns={[
        { head: t('column.application'), value: ({ path }) => path, cell: name, fit: 'wrap' },
        {
          head: t('column.znodes'),
          value: ({ znodes }) => znodes,
          cell: (row) =>
            row.znodes === null ? <UnknownValue /> : (isInexact(row) ? '≈' : '') + formatCount(row.znodes),
          title: (row) => znodeCountText(row, t) ?? undefined,
          variant: 'number',
          hideBelow: 500,
        },
        ...(hasWrites ? [writes] : []),
      ]}
      end={
        others.count > 0 && (
          <p>
            <b>{t('others', { n: formatCount(others.count) })}</b>{' '}
            {others.znodes === null
              ? null
              : t(applications.some(isInexact) ? 'size.about' : 'size', {
                  n: others.znodes,
                  size: t('size', { n: others.znodes }),
                })}
          </p>
        )
      }
    />
  );
}

/** An unreadable znode opens on its own pane, which shows the ACL. Phones show only one pane at a time. */
function inTree({ path, isClosed }: OutlineApplication) {
  const search = isClosed ? ({ path, pane: 'node' } as const) : { path };
  return { to: '/c/$conn/tree', params: { conn: currentEnsemble }, search } as const;
}

function Parts({
  outline: { nodes },
  application,
}: {
  readonly outline: OutlineView;
  readonly application: OutlineApplication;
}) {
  const t = useTranslate();
  const tOverview = useOverviewTexts();
  const { path: top } = application;
  const rows =
    nodes === null
      ? application.parts.map((part) => ({
          path: part.path,
          text: [
            ...(part.znodes === null ? [] : [znodeCountText(part, tOverview)]),
            ...(part.bytes === null ? [] : [formatBytes(part.bytes, t)]),
          ].join(t('between.clauses')),
        }))
      : nodes
          .filter(({ path }) => path !== top && isWithin(path, top))
          .map(({ path, kind, holds }) => ({
            path,
            text: holds ? `${tOverview(kind)}${t('between.clauses')}${tOverview('holds')}` : tOverview(kind),
          }));
  return (
    <ul className={css.parts}>
      {[...rows]
        .sort((a, b) => compareNames(a.path, b.path))
        .map(({ path, text }) => (
          <li key={path}>
            <ZnodeLink path={path} className="mono">
              <ZnodeName of={path} />
            </ZnodeLink>
            <span className="label">{text}</span>
          </li>
        ))}
    </ul>
  );
}
