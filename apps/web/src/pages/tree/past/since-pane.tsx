import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { PastChanges } from '@vivarium/contract';
import { pastChangesQuery } from '../../../shared/api/past.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { escapeInvisible, pathsFromRoot } from '../../../shared/path.ts';
import { streamStore } from '../../../shared/stores/stream-store.ts';
import { ZnodeName } from '../../../shared/ui/name.tsx';
import { Pane } from '../../../shared/ui/pane.tsx';
import { Table } from '../../../shared/ui/table/table.tsx';
import { ZnodeLink } from '../../../shared/ui/znode-link.tsx';
import { type ActivitySearch, searchOfTime } from '../../../shared/url/activity-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { type MomentPair, momentText } from './compare-menu.tsx';
import { type PastTreeTranslate, usePastTreeTexts } from './en.ts';
import css from './past.module.css';

const SIGN = { removed: '−', changed: '~', added: '+', same: '' } as const;
const LISTED = 30;

/** Lists the changes since `moment` in the top-level subtree that contains the selected znode. */
export function SincePane({ moment, later }: MomentPair) {
  const t = usePastTreeTexts();
  const { path } = useTreeParams();
  const top = pathsFromRoot(path)[1] ?? '/';
  const { atMs } = moment;
  const activity: ActivitySearch = {
    ...(top === '/' ? {} : { path: top }),
    ...(atMs === null ? {} : searchOfTime(atMs, later?.atMs ?? Date.now() + streamStore.get().skewMs)),
  };
  const { data, error } = useQuery(pastChangesQuery(moment.at, later?.at ?? null, top));
  const more = (data?.list.length ?? 0) - LISTED;
  return (
    <Pane
      title={later === null ? t('since.title') : t('since.until', { time: momentText(later) })}
      caption={t('since.in', { path: escapeInvisible(top) })}
      className={css.since}
    >
      <Table
        label={t('since.title')}
        rows={data?.list.slice(0, LISTED)}
        error={data === undefined ? error : null}
        empty={t('since.nothing')}
        rowData={({ what }) => ({ 'data-what': what })}
        isHeadUnseen
        columns={[
          {
            head: t('tree.znode'),
            variant: 'mono',
            fit: 'wrap',
            cell: ({ path, what }) => (
              <>
                <b aria-hidden="true">{SIGN[what]}</b>{' '}
                <ZnodeLink path={path} title={escapeInvisible(path)}>
                  <ZnodeName of={shortenedBy(top, path)} />
                </ZnodeLink>
              </>
            ),
          },
          { head: t('tree.now'), className: 'soft', cell: ({ what, nodes }) => sentence(what, nodes, t) },
        ]}
        end={
          <>
            {more > 0 ? <p>{t('since.more', { n: more })}</p> : null}
            {data?.isCut ? <p>{t('since.cut')}</p> : null}
            <Link to="/c/$conn/activity" params={{ conn: currentEnsemble }} search={activity}>
              {t('since.activity')}
            </Link>
          </>
        }
      />
    </Pane>
  );
}

/** Returns `path` relative to `top`, which the pane's caption already shows. */
function shortenedBy(top: string, path: string): string {
  return top !== '/' && path.startsWith(`${top}/`) ? path.slice(top.length + 1) : path;
}

function sentence(what: PastChanges['list'][number]['what'], nodes: number, t: PastTreeTranslate): string {
  if (what === 'changed' || what === 'same') return t('since.changedOne');
  return nodes > 1 ? t(`since.${what}With`, { n: nodes - 1 }) : t(`since.${what}One`);
}
