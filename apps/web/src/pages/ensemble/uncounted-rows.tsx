import type { MemberView, UncountedServer } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { type Column, UnknownValue } from '../../shared/ui/table/table.tsx';

/** A row of the members' table. During a rolling growth, it also lists servers that the leader does not count yet. */
export type ServerRow = MemberView | UncountedServer;

export const isMember = (row: ServerRow): row is MemberView => 'condition' in row;

export interface MemberColumn extends Omit<Column<MemberView>, 'value' | 'searchText' | 'foot'> {
  /** The cell of an uncounted server. Default: unknown, because such a server is not polled. */
  readonly uncountedCell?: (server: UncountedServer) => ReactNode;
}

export function serverColumn({ cell, title, uncountedCell, ...column }: MemberColumn): Column<ServerRow> {
  return {
    ...column,
    title: (row) => (isMember(row) ? title?.(row) : undefined),
    cell: (row) => (isMember(row) ? cell?.(row) : (uncountedCell?.(row) ?? <UnknownValue />)),
  };
}
