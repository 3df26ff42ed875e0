import { useQuery } from '@tanstack/react-query';
import type { ActivityWrite, NodeHistory } from '@vivarium/contract';
import { visible } from '../../shared/path.ts';
import { Diff } from '../../shared/ui/diff.tsx';
import { bytesOfBase64 } from '../../shared/wire/bytes.ts';
import { activityApi } from './activity-api.ts';
import css from './details.module.css';
import { useActivityTexts } from './en.ts';

type Version = NodeHistory['versions'][number];

/** Shows the data of a znode before and after a write, from the history. */
export function ValueChange({ write }: { readonly write: ActivityWrite }) {
  const at = useActivityTexts();
  const { path, op, zxid } = write;
  const hasData = op === 'create' || op === 'setData' || op === 'delete';
  const { data, isPending } = useQuery({
    queryKey: ['activity-value', path, zxid],
    queryFn: ({ signal }) => activityApi.history(path ?? '/', signal),
    enabled: hasData && path !== null,
    gcTime: 0,
  });
  if (!hasData || isPending) return null;
  const [before, after] = textsOf(data?.versions ?? [], write);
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

/** Shows invisible characters, but keeps the lines. */
function visibleText(text: string): string {
  return text.split('\n').map(visible).join('\n');
}

/** Returns the data before and after a write as text; each is undefined if unknown, null if binary. */
function textsOf(versions: readonly Version[], { zxid, op }: ActivityWrite): (string | null | undefined)[] {
  const index = versions.findIndex((each) => each.txn.zxid === zxid);
  if (index === -1) return [undefined, undefined];
  const earlier = versions.slice(0, index).findLast((each) => each.change !== 'acl');
  const before = op === 'create' ? '' : textOf(earlier);
  return [before, op === 'delete' ? '' : textOf(versions[index])];
}

function textOf(version: Version | undefined): string | null | undefined {
  if (version === undefined || (version.data === null && version.change !== 'deleted')) return undefined;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytesOfBase64(version.data ?? ''));
  } catch {
    return null;
  }
}
