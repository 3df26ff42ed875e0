import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { here } from '../../shared/wire/address.ts';

/** Renders `children` as a link to the znode at `path`. */
export function NodeLink({ path, children }: { readonly path: string; readonly children: ReactNode }) {
  return (
    <Link to="/c/$conn/tree" params={{ conn: here }} search={{ path }} title={path}>
      {children}
    </Link>
  );
}
