import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { useFailover } from '../../shared/failover/use-failover.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import { here } from '../../shared/wire/address.ts';
import { ElectionList, linkTo } from './election-list.tsx';
import { FailoverView } from './failover-view.tsx';
import type { OpenedRecording } from './open-file.tsx';
import { useEnsembleStates } from './use-ensemble-states.ts';

const LIVE = { to: '/c/$conn/failover', params: { conn: here } } as const;

/** Shows the members live with their latest election, or the election that the address or a file names. */
export function FailoverPage() {
  const t = useTranslate();
  usePageTitle(t('nav.failover'));
  const ensemble = useEnsembleStates();
  const params = useParams({ strict: false });
  const search = useSearch({ strict: false }) as FailoverSearch;
  const navigate = useNavigate();
  const [file, setFile] = useState<(OpenedRecording & { readonly search?: FailoverSearch }) | null>(null);
  const latest = ensemble?.failovers.at(-1)?.id ?? null;
  const id = params.id === undefined ? latest : Number(params.id);
  const { data, error } = useFailover(id);
  if (ensemble === null) return <PageHeading caption={t('verdict.connecting')} />;
  const go = (next: FailoverSearch): void => {
    // A position belongs to one election. Without one, the page goes on to the next election.
    const follows = id === null || (id === latest && Object.values(next).every((each) => each === undefined));
    if (file !== null) setFile({ ...file, search: next });
    else void navigate({ ...(follows ? LIVE : linkTo(id)), search: next, replace: true });
  };
  const goLive = (): void => {
    setFile(null);
    void navigate({ ...LIVE, replace: id === latest });
  };
  return (
    <FailoverView
      ensemble={ensemble}
      view={file?.view ?? data}
      error={file === null ? error : null}
      fileName={file?.name}
      isLatest={file === null && id === latest}
      search={file === null ? search : (file.search ?? {})}
      onGo={go}
      onLive={goLive}
    >
      <ElectionList ensemble={ensemble} current={file === null ? id : null} onFile={setFile} />
    </FailoverView>
  );
}
