import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { ROW_MARK } from '../../shared/ui/list-keys.ts';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';

export interface Client {
  readonly alias: string;
  readonly id: string | null;
  readonly own: boolean;
  readonly address: string | null;
}

/** The selected client, whose rows are marked in all panes. */
export interface Selection {
  readonly chosen: Client | undefined;
  readonly onChoose: (alias: string) => void;
}

/** Returns a function that names a client: by its role, such as "broker 3", or else by its address or alias. */
export function useClientName(): (client: Client) => string {
  const lt = useLoadTexts();
  const roles = useSessionRoles();
  return ({ alias, own, address }) => (own ? lt('own') : (roles.get(alias)?.text ?? address ?? alias));
}

export function ClientButton({ client, chosen, onChoose }: Selection & { readonly client: Client }) {
  const name = useClientName()(client);
  return (
    <button
      type="button"
      className={`${css.name} ${name === client.address || name === client.alias ? 'mono' : ''}`}
      title={`${name} · ${client.id ?? client.alias}`}
      aria-pressed={client.alias === chosen?.alias}
      onClick={() => onChoose(client.alias)}
      {...ROW_MARK}
    >
      {name}
    </button>
  );
}
