import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { currentEnsemble } from '../../shared/http/address.ts';

interface CopyLinkProps {
  readonly copy: string;
  readonly page: 'tree' | 'activity';
  readonly search?: { readonly at: string };
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

/** Links to a page of a copy. Another copy needs a new document, because the stores hold the state of only one. */
export function CopyLink({ copy, page, search, className, children }: CopyLinkProps) {
  return (
    <Link
      to={`/c/$conn/${page}`}
      params={{ conn: copy }}
      search={search ?? {}}
      reloadDocument={copy !== currentEnsemble}
      className={className}
    >
      {children}
    </Link>
  );
}
