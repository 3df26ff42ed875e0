import { isSessionLate, type SessionPage, type SessionView } from '@vivarium/contract';
import type { ProductSessionRole } from '../../shared/applications/session-roles.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { type Column, UnknownValue } from '../../shared/ui/table/table.tsx';
import { clientName, useShownId } from './client-name.ts';
import { useSessionTexts } from './en.ts';
import { ExpiresIn } from './expires-in.tsx';
import css from './session-table.module.css';

/** Returns the columns of the session list, without those that would be empty. Phones show only name, id and expiry. */
export function useSessionColumns(
  { hasIds, readAtMs, counts, timeoutsCount }: SessionPage,
  roles: ReadonlyMap<string, ProductSessionRole>,
): (Column<SessionView> | false)[] {
  const t = useSessionTexts();
  const nameOfMember = useMemberName();
  const shownId = useShownId();
  const isWide = !useIsPhone();
  const isLate = (session: SessionView): boolean => !session.own && isSessionLate(session, readAtMs);
  const nameOf = (session: SessionView) =>
    session.own ? null : clientName(session, roles.get(session.alias));
  return [
    {
      head: t('client'),
      fit: 'fill',
      className: css.client,
      title: (session) => nameOf(session)?.whole,
      cell: (session) => (
        <>
          <span className={session.own || nameOf(session)?.isCode === false ? undefined : 'mono'}>
            {session.own ? t('own') : (nameOf(session)?.text ?? shownId(session))}
          </span>
          {isLate(session) ? (
            <strong className={css.late}> {t(session.isDisconnected ? 'disconnected' : 'late')}</strong>
          ) : null}
          {isWide || !hasIds ? null : <div className="mono soft">{shownId(session)}</div>}
        </>
      ),
    },
    isWide && hasIds && { head: t('id'), variant: 'mono', cell: shownId },
    isWide &&
      counts.withAddress > 0 && {
        head: t('address'),
        variant: 'mono',
        hideBelow: 780,
        cell: ({ address, lastAddress }) => address ?? lastAddress ?? <UnknownValue />,
      },
    isWide &&
      counts.withAddress > 0 && {
        head: t('member'),
        variant: 'mono',
        cell: ({ member }) => (member === null ? <UnknownValue /> : nameOfMember(member)),
      },
    isWide &&
      counts.withEphemeralCount > 0 && {
        head: t('ephemerals'),
        variant: 'number',
        cell: ({ ephemeralCount: n }) => (n === null ? <UnknownValue /> : formatCount(n)),
      },
    (timeoutsCount || counts.withExpiry > 0) && {
      head: t('expires'),
      variant: 'number',
      cell: (session) => (
        <span className={isLate(session) ? css.late : undefined} data-figure="expires">
          <ExpiresIn session={session} readAtMs={readAtMs} />
        </span>
      ),
    },
  ];
}
