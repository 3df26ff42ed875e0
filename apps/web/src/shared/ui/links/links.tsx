import { Link } from '@tanstack/react-router';
import { Fragment, type ReactNode } from 'react';
import { useSessionRoles } from '../../applications/session-roles.ts';
import { currentEnsemble } from '../../http/address.ts';
import { displayPath, escapeInvisible, shortPath } from '../../path.ts';
import { sourceHas } from '../../source.ts';
import { useSessionId } from '../../stores/session-ids.ts';
import { useStream } from '../../stores/stream-store.ts';
import css from './links.module.css';
import { ZnodeLink } from './znode-link.tsx';

/** Shows a path as a link to its znode. A long path is shortened in the middle and may wrap after a slash. */
export function PathLink({ path }: { readonly path: string }) {
  return (
    <ZnodeLink path={path} className={`mono ${css.path}`} title={escapeInvisible(path)}>
      <WrappingPath path={path} charsMax={46} />
    </ZnodeLink>
  );
}

/** A path that is shortened in the middle to `charsMax` characters, and wraps after a slash. */
export function WrappingPath({ path, charsMax }: { readonly path: string; readonly charsMax: number }) {
  return shortPath(displayPath(path), charsMax)
    .split(/(?<=.\/)/)
    .map((part, index) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a path have no other identity.
      <Fragment key={index}>
        {index === 0 ? null : <wbr />}
        {part}
      </Fragment>
    ));
}

/** Link to a session. Shows its role in a recognised application, such as "broker 3", or else its id. */
export function SessionName({
  session,
  owns,
  children,
}: {
  readonly session: string;
  /** One of its ephemeral nodes. The link then names that, because `session` may be an id, which no URL may hold. */
  readonly owns?: string;
  readonly children?: ReactNode;
}) {
  const id = useSessionId()(session);
  const sessionRoles = useSessionRoles().get(session);
  // Do not show the role if it is `member` (of a group). Its text is just the name of the member's znode, which is
  // already shown next to this link.
  const shownRole = sessionRoles?.role === 'member' ? undefined : sessionRoles?.text;
  const isOwn = useStream(({ ensemble }) => [session, id].includes(ensemble?.client.session ?? ''));
  const role = isOwn ? 'Vivarium' : shownRole;
  return (
    <Link
      to={sourceHas('sessions') ? '/c/$conn/sessions' : '/c/$conn/activity'}
      params={{ conn: currentEnsemble }}
      search={sourceHas('sessions') ? (owns === undefined ? { id: session } : { of: owns }) : { session }}
      className={
        isOwn || (sessionRoles !== undefined && (children ?? role) === sessionRoles.text) ? undefined : 'mono'
      }
      title={role === undefined ? undefined : id}
    >
      {children ?? role ?? id}
    </Link>
  );
}
