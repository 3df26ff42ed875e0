import { hostOf } from '@vivarium/contract';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import type { Column } from '../../shared/ui/table/table.tsx';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';

export interface Client {
  readonly alias: string;
  readonly id: string | null;
  readonly own: boolean;
  readonly address: string | null;
}

/** The selected client, whose rows are marked in all panes. */
export interface ClientSelection {
  readonly chosen: Client | undefined;
  readonly onChoose: (alias: string) => void;
}

/** Returns a function that names a client: by its role, such as "broker 3", or else by its address or session id. */
export function useClientName(): (client: Client) => string {
  const t = useLoadTexts();
  const roles = useSessionRoles();
  const idOf = useSessionId();
  return ({ alias, id, own, address }) =>
    own ? t('own') : (roles.get(alias)?.text ?? address ?? id ?? idOf(alias));
}

/** Returns the column that names a client, and the host of one that is named by its role. */
export function useClientColumn(): Column<Client> {
  const t = useLoadTexts();
  const nameOf = useClientName();
  const roles = useSessionRoles();
  return {
    head: t('client'),
    fit: 'wrap',
    className: css.text,
    value: nameOf,
    title: ({ id }) => id ?? undefined,
    cell: (client) =>
      client.own || roles.has(client.alias) ? (
        <>
          {nameOf(client)} <span className="mono soft">{hostOf(client.address ?? '')}</span>
        </>
      ) : (
        <span className="mono">{nameOf(client)}</span>
      ),
  };
}
