import { SessionName } from '../../shared/ui/links/links.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './parts.module.css';

export interface SessionLinkProps {
  readonly session: string | null;
  readonly hosts: ReadonlyMap<string, string>;
  readonly tRecipe: RecipeTranslate;
}

/** Shows the session that owns a znode, and the address of its client. */
export function SessionLink({ session, hosts, tRecipe }: SessionLinkProps) {
  if (session === null) return <span>{tRecipe('noSession')}</span>;
  return (
    <span className={css.owner}>
      <SessionName session={session} />
      <span className="mono soft">{hosts.get(session) ?? ''}</span>
    </span>
  );
}
