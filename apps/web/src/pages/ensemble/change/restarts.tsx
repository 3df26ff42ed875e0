import { useShortenNames } from '../../../shared/stores/member-names.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { VisibilityLink } from '../../../shared/ui/links/visibility-link.tsx';
import type { EnsembleSearch } from '../../../shared/url/page-search.ts';
import { useMembersTexts } from './en.ts';
import type { MemberStates } from './member-states.ts';
import css from './members.module.css';

export interface RestartsProps {
  /** The members, in the order of their restarts. */
  readonly addresses: readonly string[];
  /** Id of the joining or leaving server whose vote the restarts need; null if there is none. */
  readonly extraVoter: number | null;
  readonly states: MemberStates;
  /** When the restarts began, ms since 1970. */
  readonly since: string | undefined;
  readonly onGo: (next: EnsembleSearch) => void;
}

/** Tracks a rolling restart: marks the members that have restarted, and the next one once all are in sync. */
export function Restarts({ addresses, extraVoter, states: { views, inSync }, since, onGo }: RestartsProps) {
  const t = useMembersTexts();
  const skewMs = useStream((state) => state.skewMs);
  const members = useStream((state) => state.ensemble?.members);
  const shorten = useShortenNames();
  if (since === undefined)
    return (
      <div className={`row soft ${css.act}`}>
        <Button variant="primary" onClick={() => onGo({ since: `${Date.now() + skewMs}` })}>
          {t('hand.since')}
        </Button>
        <span>{t('hand.begin')}</span>
      </div>
    );
  const ids = addresses.flatMap((address) => members?.find((each) => each.address === address)?.server ?? []);
  const nameOf = (id: number): string => shorten(members?.find(({ server }) => server === id)?.name ?? '');
  const isDone = (id: number): boolean => (views.get(id)?.figures?.startedMs ?? 0) >= Number(since);
  const missing = ids.filter((id) => !inSync.has(id));
  const unobserved = missing.filter((id) => !views.has(id));
  const blocked = ids.filter((id) => inSync.has(id) && (views.get(id)?.uptimeMs ?? null) === null);
  const isReady = ids.length === addresses.length && missing.length + blocked.length === 0;
  const next = isReady ? ids.find((id) => !isDone(id)) : undefined;
  return (
    <div className={css.restarts}>
      {extraVoter === null || inSync.has(extraVoter) ? null : (
        <p className={css.lost}>{t('hand.extraVoter', { id: extraVoter })}</p>
      )}
      {ids.map((id) => (
        <p key={id} data-testid={`restart-${id}`} data-done={isDone(id)}>
          {t('hand.server', { id })} <span className="mono">{nameOf(id)}</span>{' '}
          {id === next ? <strong>{t('hand.next')}</strong> : null}
          {isDone(id) ? <span className="soft">{`✓ ${t('done')}`}</span> : null}
        </p>
      ))}
      {missing.length === 0 ? null : <p>{t('waits', { ids: missing.join(', ') })}</p>}
      {unobserved.length === 0 ? null : <p>{t('unobserved', { ids: unobserved.join(', ') })}</p>}
      {blocked.length === 0 ? null : (
        <p>
          {t('hand.blocked', { ids: blocked.join(', ') })} <VisibilityLink />
        </p>
      )}
    </div>
  );
}
