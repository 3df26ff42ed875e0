import { useQuery } from '@tanstack/react-query';
import type { ActivityWrite } from '@vivarium/contract';
import { dataBefore, fetchHistory } from '../../shared/past/node-history.ts';
import { visible } from '../../shared/path.ts';
import { Diff } from '../../shared/ui/diff.tsx';
import { bytesOfBase64, textOfBytes } from '../../shared/wire/bytes.ts';
import css from './details.module.css';
import { useActivityTexts } from './en.ts';

/** Data as text; undefined if unknown, null if binary. */
type DataText = string | null | undefined;

/** Shows the data of a znode before and after a write, from the history. */
export function ValueChange({ write }: { readonly write: ActivityWrite }) {
  const at = useActivityTexts();
  const { path, op, zxid } = write;
  const hasData = op === 'create' || op === 'setData' || op === 'delete';
  const { data, isPending } = useQuery({
    queryKey: ['activity-value', path, zxid],
    queryFn: ({ signal }) => fetchTexts(write, signal),
    enabled: hasData && path !== null,
    gcTime: 0,
  });
  if (!hasData || isPending) return null;
  const [before, after] = data ?? [];
  const isGone = op === 'delete';
  return (
    <>
      <h3>{at(isGone ? 'dataBefore' : 'change')}</h3>
      {before === undefined || after === undefined ? (
        <p className={css.aside}>{at('notKept')}</p>
      ) : before === null || after === null ? (
        <p className={css.aside}>{at('binary')}</p>
      ) : before === after || isGone ? (
        <pre className={`mono ${css.data}`}>{before === '' ? at('empty') : visibleText(before)}</pre>
      ) : (
        <Diff before={before} after={after} beforeLabel={at('before')} afterLabel={at('after')} />
      )}
    </>
  );
}

/** Replaces invisible characters with visible symbols, except for line breaks. */
function visibleText(text: string): string {
  return text.split('\n').map(visible).join('\n');
}

/** Fetches the data before and after a write. */
async function fetchTexts({ path, zxid, op }: ActivityWrite, signal: AbortSignal): Promise<DataText[]> {
  if (path === null) return [];
  const history = await fetchHistory(path, signal);
  const index = history.versions.findIndex((each) => each.txn.zxid === zxid);
  const before = await dataBefore(history, index, signal);
  const after = op === 'delete' ? '' : history.versions[index]?.data;
  return before === null || after == null ? [] : [textOfBytes(before), textOfBytes(bytesOfBase64(after))];
}
