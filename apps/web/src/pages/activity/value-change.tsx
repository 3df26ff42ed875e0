import { useQuery } from '@tanstack/react-query';
import type { ActivityWrite } from '@vivarium/contract';
import { useChangesTexts } from '../../shared/activity/feed/audit/en.ts';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { writtenTextsQuery } from '../../shared/api/history.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { Diff } from '../../shared/ui/text/diff.tsx';
import css from './details.module.css';

/** Shows the data of a znode before and after a write, from the history. */
export function ValueChange({ write }: { readonly write: ActivityWrite }) {
  const t = useFeedTexts();
  const tChanges = useChangesTexts();
  const { path, op } = write;
  const hasData = op === 'create' || op === 'setData' || op === 'delete';
  const { data, isPending } = useQuery({ ...writtenTextsQuery(write), enabled: hasData && path !== null });
  if (!hasData || isPending) return null;
  const isMasked = data === 'masked';
  const [before, after] = isMasked ? [] : (data ?? []);
  const isGone = op === 'delete';
  return (
    <>
      <h3>{t(isGone ? 'dataBefore' : 'change')}</h3>
      {before === undefined || after === undefined ? (
        <p className="soft">{isMasked ? tChanges('valueMasked') : t('notKept')}</p>
      ) : before === null || after === null ? (
        <p className="soft">{t('binary')}</p>
      ) : before === after || isGone ? (
        <pre className={`mono ${dialogCss.op} ${css.data}`}>
          {before === '' ? t('noData') : visibleText(before)}
        </pre>
      ) : (
        <Diff before={before} after={after} beforeLabel={t('before')} afterLabel={t('after')} />
      )}
    </>
  );
}

/** Replaces invisible characters with visible symbols, except for line breaks. */
function visibleText(text: string): string {
  return text.split('\n').map(escapeInvisible).join('\n');
}
