import { useQuery } from '@tanstack/react-query';
import type { ActivityWrite } from '@vivarium/contract';
import { visible } from '../../shared/path.ts';
import { activityApi } from './activity-api.ts';
import css from './details.module.css';
import { useActivityTexts } from './en.ts';

const SHOWN_MAX = 20;

/** Lists the descendants that were deleted together with the znode of `write`. */
export function DeletedBelow({ write }: { readonly write: ActivityWrite }) {
  const at = useActivityTexts();
  const { path, position, removed, client } = write;
  const { data } = useQuery({
    queryKey: ['activity-below', position],
    queryFn: ({ signal }) => {
      // `removed` is the number of descendants that were deleted just before this write. Other writes may be
      // interleaved with those deletes, so search an extra 65,536 rows back.
      const from = String(Math.max(0, Number(position) - removed - 65_536));
      const to = String(Math.max(0, Number(position) - 1));
      const rows = { from, to, session: client.alias, newest: 'true', joined: 'true' } as const;
      return activityApi.writes({ ...rows, op: 'delete', path: path ?? '/' }, signal);
    },
    enabled: path !== null,
  });
  const below = (data?.writes ?? []).slice(-removed).toReversed();
  if (path === null || below.length === 0) return null;
  return (
    <>
      <h3>{at('deletedBelow')}</h3>
      <ul className={css.below}>
        {below.slice(0, SHOWN_MAX).map((each) => (
          <li key={each.position} className="mono">
            {visible(each.path?.slice(path.length + 1) ?? '')}
          </li>
        ))}
        {removed > SHOWN_MAX ? <li>{at('othersBelow', { n: removed - SHOWN_MAX })}</li> : null}
      </ul>
    </>
  );
}
