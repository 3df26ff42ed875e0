import { useQuery } from '@tanstack/react-query';
import { isSameAcl, type NodeView } from '@vivarium/contract';
import { deletedHistoryQuery } from '../../../shared/api/history.ts';
import { pastNodeQuery } from '../../../shared/api/past.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { formatTime } from '../../../shared/i18n/format.ts';
import { useSessionId } from '../../../shared/stores/session-ids.ts';
import { useNode } from '../../../shared/stores/use-node.ts';
import { BROWSING_MS, useDebounced } from '../../../shared/ui/loading/use-debounced.ts';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { DataDiff } from '../../../shared/values/data-diff.tsx';
import css from '../node/node.module.css';
import { momentText } from './compare-menu.tsx';
import { usePastTreeTexts } from './en.ts';

/** Returns the znode's current state: `gone` if it does not exist, undefined while its state is unknown. */
export function useCurrentNode(path: string): NodeView | 'gone' | undefined {
  const { data, error } = useNode(path);
  if (error !== null && faultOf(error).code === 'NONODE') return 'gone';
  return data;
}

/** Compares a past state of a znode with its current state. */
export function CurrentStateSection({
  pastNode,
  moment,
}: {
  readonly pastNode: NodeView;
  readonly moment: PastMoment;
}) {
  const t = usePastTreeTexts();
  const currentNode = useCurrentNode(pastNode.path);
  if (currentNode === undefined) return null;
  return (
    <section className={`column ${css.later}`} aria-label={t('tree.now')} data-testid="past-now">
      <h3>{t('tree.now')}</h3>
      {currentNode === 'gone' ? (
        <Gone path={pastNode.path} moment={moment} />
      ) : (
        <Present pastNode={pastNode} currentNode={currentNode} />
      )}
    </section>
  );
}

/** Compares a past state of a znode with its state at a later time. */
export function LaterStateSection({
  pastNode,
  later,
}: {
  readonly pastNode: NodeView;
  readonly later: PastMoment;
}) {
  const t = usePastTreeTexts();
  const { data, error } = useQuery(pastNodeQuery(later.at, pastNode.path));
  const isGone = error !== null && faultOf(error).code === 'NONODE';
  if (data === undefined && !isGone) return null;
  const time = momentText(later);
  return (
    <section className={`column ${css.later}`} aria-label={time} data-testid="past-later">
      <h3>{t('node.then', { time })}</h3>
      {data === undefined ? <p>{t('now.gone')}</p> : <Present pastNode={pastNode} currentNode={data} />}
    </section>
  );
}

/** Says that the znode has been deleted, with details if its history contains the deletion. */
function Gone({ path, moment }: { readonly path: string; readonly moment: PastMoment }) {
  const t = usePastTreeTexts();
  const idOf = useSessionId();
  const settled = useDebounced(path, BROWSING_MS);
  const { data } = useQuery({ ...deletedHistoryQuery(path, moment.at), enabled: path === settled });
  const deleted = data?.versions.findLast(({ change }) => change === 'deleted')?.txn;
  return (
    <p>
      <strong>{t('now.gone')}</strong>{' '}
      {deleted && t('now.deleted', { time: formatTime(deleted.atMs), session: idOf(deleted.session) })}
    </p>
  );
}

/** Returns the key of a sentence if one state has no data and the other has empty data, which a diff cannot show. */
export function nullChange(pastNode: NodeView, currentNode: NodeView): 'now.wasNull' | 'now.wasEmpty' | null {
  if (pastNode.isMasked === true || currentNode.isMasked === true) return null;
  if (pastNode.data !== currentNode.data || (pastNode.isNull === true) === (currentNode.isNull === true))
    return null;
  return pastNode.isNull === true ? 'now.wasNull' : 'now.wasEmpty';
}

function Present({ pastNode, currentNode }: { readonly pastNode: NodeView; readonly currentNode: NodeView }) {
  const t = usePastTreeTexts();
  const change = nullChange(pastNode, currentNode);
  if (change !== null) return <p>{t(change)}</p>;
  const isMasked = pastNode.isMasked === true || currentNode.isMasked === true;
  const isUnwritten =
    pastNode.stat.mzxid === currentNode.stat.mzxid && pastNode.stat.mtimeMs === currentNode.stat.mtimeMs;
  if (isMasked ? isUnwritten : pastNode.data === currentNode.data) {
    const acl =
      currentNode.aclFault !== null
        ? 'now.sameData'
        : isSameAcl(pastNode.acl, currentNode.acl)
          ? 'now.sameWhy'
          : 'now.acl';
    return (
      <p>
        <strong>{t('now.same')}</strong> {t(acl)}
      </p>
    );
  }
  const { version, mtimeMs } = currentNode.stat;
  return (
    <>
      <p>{t('now.changed', { version, time: formatTime(mtimeMs) })}</p>
      {isMasked ? (
        <p>{t('now.masked')}</p>
      ) : (
        <DataDiff
          before={pastNode.data}
          after={currentNode.data}
          beforeLabel={t('dialog.then')}
          afterLabel={t('tree.now')}
        />
      )}
    </>
  );
}
