import { useQuery } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { nodeSessionsQuery } from '../../../shared/api/sessions.ts';
import { knowsAllWatches, WatchGaps } from '../../../shared/four-letter/watch-gaps.tsx';
import { useSessionId } from '../../../shared/stores/session-ids.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';
import { FailedSheet, Sheet } from './sheet.tsx';

/**
 * Shows the sessions that own or watch a znode. They are fetched only when the user opens this part, because `wchc` is
 * costly for the members.
 */
export function WatchesTab({ node }: { readonly node: NodeView }) {
  const t = useNodeTexts();
  const idOf = useSessionId();
  const { data, error, refetch, isFetching } = useQuery(nodeSessionsQuery(node.path));
  if (error !== null) return <FailedSheet error={error} />;
  if (data === undefined) return <p className="note">{t('watches.reading')}</p>;
  const { owner, watchedBy, blind } = data;
  return (
    <Sheet tab="watches">
      {owner === null ? null : (
        <p>
          {t('watches.owner')} <span className="mono">{idOf(owner)}</span>
        </p>
      )}
      <p>
        {watchedBy === null
          ? t('watches.unknown')
          : watchedBy.length === 0
            ? t(knowsAllWatches(blind) ? 'watches.none' : 'watches.noneListed')
            : t('watches.some', { n: watchedBy.length })}
      </p>
      {watchedBy === null ? null : (
        <ul className="row">
          {watchedBy.map((alias) => (
            <li key={alias} className="mono">
              {idOf(alias)}
            </li>
          ))}
        </ul>
      )}
      <WatchGaps of={data} />
      <div className={`row ${css.actions}`}>
        <span className={`label ${css.state}`}>{t('watches.cost')}</span>
        <Button disabled={isFetching} onClick={() => void refetch()}>
          {t('watches.again')}
        </Button>
      </div>
    </Sheet>
  );
}
