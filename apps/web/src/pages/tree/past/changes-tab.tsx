import type { UseQueryResult } from '@tanstack/react-query';
import type { PastChanges } from '@vivarium/contract';
import { escapeInvisible } from '../../../shared/path.ts';
import { ZnodeLink } from '../../../shared/ui/links/znode-link.tsx';
import { Table } from '../../../shared/ui/table/table.tsx';
import { ZnodeName } from '../../../shared/ui/text/name.tsx';
import { useNodeTexts } from '../en.ts';
import { usePastTreeTexts } from './en.ts';

const LISTED_MAX = 200;

interface ChangesTabProps {
  readonly path: string;
  readonly changes: UseQueryResult<PastChanges>;
}

/** Lists the znodes at and below `path` that differ between the two moments. */
export function ChangesTab({ path: top, changes: { data, error } }: ChangesTabProps) {
  const t = usePastTreeTexts();
  const tNode = useNodeTexts();
  const more = (data?.list.length ?? 0) - LISTED_MAX;
  return (
    <Table
      label={t('since.title')}
      testId="past-changes"
      rows={data?.list.slice(0, LISTED_MAX)}
      error={data === undefined ? error : null}
      loading={t('comparing')}
      empty={t(data?.isCut ? 'since.cut' : 'since.nothing')}
      columns={[
        {
          head: t('node'),
          variant: 'mono',
          fit: 'wrap',
          cell: ({ path }) => (
            <ZnodeLink path={path} title={escapeInvisible(path)}>
              <ZnodeName of={top !== '/' && path !== top ? path.slice(top.length + 1) : path} />
            </ZnodeLink>
          ),
        },
        {
          head: t('since.what'),
          cell: ({ what, nodes }) =>
            nodes > 1 && (what === 'removed' || what === 'added')
              ? t(`since.${what}With`, { n: nodes - 1 })
              : tNode(`since.${what}`),
        },
      ]}
      end={
        data && (
          <>
            {more > 0 ? <p>{t('since.more', { n: more })}</p> : null}
            <p>
              {data.isCut
                ? t('since.cut')
                : t('since.total', { removed: data.removed, changed: data.changed, added: data.added })}
            </p>
          </>
        )
      }
    />
  );
}
