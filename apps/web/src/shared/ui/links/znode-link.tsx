import { Link } from '@tanstack/react-router';
import type { HTMLAttributes } from 'react';
import { currentEnsemble } from '../../http/address.ts';

/** Links to a znode on the page Tree. */
export function ZnodeLink({ path, ...rest }: HTMLAttributes<HTMLAnchorElement> & { readonly path: string }) {
  return <Link to="/c/$conn/tree" params={{ conn: currentEnsemble }} search={{ path }} {...rest} />;
}
