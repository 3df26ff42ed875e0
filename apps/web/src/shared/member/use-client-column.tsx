import type { MemberView } from '@vivarium/contract';
import { clientCountOf } from '@vivarium/timeline';
import type { ReactNode } from 'react';
import { formatCount } from '../i18n/format.ts';
import { type Column, UnknownValue } from '../ui/table/table.tsx';
import { useMemberTexts } from './en.ts';

type ClientColumn = Column<MemberView> & { readonly cell: (member: MemberView) => ReactNode };

/** Returns the column with each member's clients. */
export function useClientColumn(): ClientColumn {
  const t = useMemberTexts();
  return {
    head: t('clients'),
    hint: t('clients.hint'),
    variant: 'number',
    cell: (member) => {
      const count = clientCountOf(member);
      return count === null ? <UnknownValue /> : formatCount(count);
    },
  };
}
