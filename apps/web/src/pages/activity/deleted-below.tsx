import { useQuery } from '@tanstack/react-query';
import type { ActivityWrite } from '@vivarium/contract';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { deletedBelowQuery } from '../../shared/api/activity.ts';
import { displayPath } from '../../shared/path.ts';

const SHOWN_MAX = 20;

/** Lists the descendants that were deleted together with the znode of `write`. */
export function DeletedBelow({ write }: { readonly write: ActivityWrite }) {
  const t = useFeedTexts();
  const { path, removed } = write;
  const { data } = useQuery(deletedBelowQuery(write));
  const below = (data?.writes ?? []).slice(-removed).toReversed();
  const others = removed - Math.min(below.length, SHOWN_MAX);
  if (path === null || below.length === 0) return null;
  return (
    <>
      <h3>{t('deletedBelow')}</h3>
      <ul>
        {below.slice(0, SHOWN_MAX).map((each) => (
          <li key={each.position} className="mono">
            {displayPath(each.path?.slice(path.length + 1) ?? '')}
          </li>
        ))}
        {others > 0 ? <li>{t('group.others', { n: others })}</li> : null}
      </ul>
    </>
  );
}
