import { Fragment } from 'react';
import { decodedName, visibleName } from '../../path.ts';
import css from './name.module.css';

/**
 * Shows the name or the path of a znode. A URL-encoded name is decoded, and marked so that it cannot pass for another
 * znode's. Its tooltip has the real name.
 */
export function ZnodeName({ of }: { readonly of: string }) {
  return of.split('/').map((name, index) => {
    const decoded = decodedName(name);
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a path have no other identity.
      <Fragment key={index}>
        {index === 0 ? null : '/'}
        {decoded === null ? (
          visibleName(name)
        ) : (
          <span className={css.decoded} title={`${visibleName(decoded)}\n\n${visibleName(name)}`}>
            {visibleName(decoded)}
          </span>
        )}
      </Fragment>
    );
  });
}
