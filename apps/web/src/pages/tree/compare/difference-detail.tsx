import { counterBoundsOf, type JobItem, type NodeView } from '@vivarium/contract';
import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import css from '../../../shared/jobs/jobs.module.css';
import { escapeInvisible } from '../../../shared/path.ts';
import { lettersOf } from '../../../shared/perms.ts';
import { ZnodeLink } from '../../../shared/ui/links/znode-link.tsx';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { Diff } from '../../../shared/ui/text/diff.tsx';
import { DataDiff } from '../../../shared/values/data-diff.tsx';
import { DeleteDialog } from '../node/delete-dialog.tsx';
import { nullChange } from '../past/current-state-section.tsx';
import { ApplyDialog } from './apply-dialog.tsx';
import type { ComparisonSides } from './compare-form.tsx';
import { useCompareTexts } from './en.ts';
import { TakeLines } from './line-differences.tsx';
import { useBothNodes, useSideNames } from './use-sides.ts';

interface DifferenceDetailProps {
  readonly job: string;
  readonly compared: ComparisonSides;
  readonly item: JobItem;
  readonly excluded: string[];
  readonly onDeleted: () => void;
}

const aclLines = (node: NodeView | null): string =>
  (node?.acl ?? [])
    .map(({ scheme, id, perms }) => `${scheme}:${id}:${lettersOf(perms)}`)
    .sort()
    .join('\n');

const counterOf = ({ stat }: NodeView): number => counterBoundsOf(stat).most;

/** Returns the counter, or its range if the znode is on ClickHouse Keeper. */
function counterText({ stat }: NodeView): string {
  const { least, most } = counterBoundsOf(stat);
  return least === most ? String(most) : `${least}–${most}`;
}

/** Shows how one znode differs between the two sides now. */
export function DifferenceDetail({
  job,
  compared,
  item: { path, detail },
  excluded,
  onDeleted,
}: DifferenceDetailProps) {
  const t = useCompareTexts();
  const [isDeleting, setDeleting] = useState(false);
  const { ours: a, theirs: b, otherPath, error } = useBothNodes(job, compared, path);
  const { here, there } = useSideNames(compared);
  if (error !== null) return <ErrorNote error={error} />;
  if (a === undefined || b === undefined) return null;
  if (a === null && b === null) return <p>{t('gone')}</p>;
  const labels = { beforeLabel: here, afterLabel: there };
  const isMasked = a?.isMasked === true || b?.isMasked === true;
  const dataNote = isMasked
    ? 'data.masked'
    : a && b && nullChange(a, b) !== null
      ? 'data.null'
      : a?.data === b?.data
        ? 'data.same'
        : null;
  return (
    <>
      <dl className={css.facts}>
        <dt>{here}</dt>
        <dd className="mono">
          {a === null ? '—' : <ZnodeLink path={path}>{escapeInvisible(path)}</ZnodeLink>}
        </dd>
        <dt>{there}</dt>
        <dd className="mono">{b === null ? '—' : escapeInvisible(otherPath)}</dd>
      </dl>
      {detail?.includes('kind') === true ? <p>{t('kind.note')}</p> : null}
      {detail?.includes('HASH_HIDDEN') === true ? <p>{t('hash.note')}</p> : null}
      <h3>{t('data')}</h3>
      {dataNote === null ? (
        <DataDiff before={a?.data ?? ''} after={b?.data ?? ''} {...labels} />
      ) : (
        <p>{t(dataNote)}</p>
      )}
      {a && b && !isMasked ? (
        <TakeLines
          ours={a}
          theirs={b}
          source={compared.ensemble === undefined ? escapeInvisible(otherPath) : there}
        />
      ) : null}
      {a === null || b === null || detail?.includes('acl') === true ? (
        <>
          <h3>{t('acl')}</h3>
          <Diff before={aclLines(a)} after={aclLines(b)} {...labels} />
        </>
      ) : null}
      {a !== null && b !== null && detail?.includes('counter') === true ? (
        <>
          <h3>{t('counter')}</h3>
          <p>{t('counter.both', { here: counterText(a), there: counterText(b) })}</p>
          {counterOf(a) > counterOf(b) ? <p>{t('counter.higher')}</p> : null}
          {counterOf(a) === 0 ? <p>{t('counter.container')}</p> : null}
        </>
      ) : null}
      {a === null || b !== null ? null : (
        <div>
          <WriteButton icon={Trash2} path={path} onWrite={() => setDeleting(true)}>
            {t('delete')}
          </WriteButton>
          {!isDeleting ? null : excluded.length === 0 ? (
            <DeleteDialog path={a.path} onClose={() => setDeleting(false)} onGone={onDeleted} />
          ) : (
            <ApplyDialog
              job={job}
              compared={compared}
              paths={[path]}
              excluded={excluded}
              onClose={(hasWritten) => (hasWritten ? onDeleted() : setDeleting(false))}
            />
          )}
        </div>
      )}
    </>
  );
}
