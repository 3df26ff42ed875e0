import type { SessionPage } from '@vivarium/contract';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { useSessionTexts } from './en.ts';
import { isOfOwners, isWhole } from './use-sessions.ts';

export interface SessionsHeadingProps {
  /** Null while nothing is known about the sessions. */
  readonly list: SessionPage | null;
}

/** Page heading that says whether any session is about to expire. */
export function SessionsHeading({ list }: SessionsHeadingProps) {
  const t = useSessionTexts();
  if (list?.owners?.state === 'current' && isOfOwners(list)) {
    const [n, { isPartial }] = [list.counts.all, list.owners];
    if (isPartial && n === 0) return <PageHeading />;
    return (
      <PageHeading
        answer={<strong>{t(isPartial ? 'heading.ownersAtLeast' : 'heading.owners', { n })}</strong>}
      />
    );
  }
  // Sessions do not expire while there is no leader.
  if (list === null || !list.timeoutsCount) return <PageHeading />;
  const { all, own: ownCount, late, withExpiry, hosts } = list.counts;
  const clients = all - ownCount;
  const others = clients - late;
  const isComplete = isWhole(list);
  return (
    <PageHeading
      answer={
        late > 0 ? (
          <>
            <strong>{t('heading.late', { n: late })}</strong>
            {others === 0 ? null : t('heading.others', { n: others })}
          </>
        ) : (
          <>
            <strong>{t(isComplete ? 'heading.clients' : 'heading.atLeast', { n: clients })}</strong>
            {isComplete && withExpiry > 0 ? t('heading.fine') : null}
          </>
        )
      }
      caption={
        <span className="caption">
          {hosts === 0 ? t('caption', { n: all }) : t('heading.hosts', { n: all, hosts })}
          {ownCount === 0 ? null : t('heading.own', { n: ownCount })}
        </span>
      }
    />
  );
}
