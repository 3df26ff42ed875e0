import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { useEffect, useRef, useState } from 'react';
import { useFailover } from '../../shared/failover/use-failover.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import { ElectionList, linkTo } from './election-list.tsx';
import { FailoverView } from './failover-view.tsx';
import type { OpenedRecording } from './page-tools.tsx';
import { useEnsembleStates } from './use-ensemble-states.ts';
import { useOutages } from './use-outages.ts';

const LIVE = { to: '/c/$conn/failover', params: { conn: currentEnsemble } } as const;

const isEmpty = (search: FailoverSearch): boolean =>
  Object.values(search).every((each) => each === undefined);

/** Shows the members in the last minutes, or the incident that the address or a file names. */
export function FailoverPage() {
  const t = useTranslate();
  usePageTitle(t('nav.failover'));
  const ensemble = useEnsembleStates();
  const { outages, isLoaded, error: listError } = useOutages(ensemble);
  const params = useParams({ strict: false });
  const search = useSearch({ strict: false }) as FailoverSearch;
  const navigate = useNavigate();
  const [file, setFile] = useState<(OpenedRecording & { readonly search?: FailoverSearch }) | null>(null);
  const latest = ensemble?.failovers.at(-1)?.id ?? null;
  const id = params.id === undefined ? latest : Number(params.id);
  const { data, error, failureReason } = useFailover(id);
  const isListed = ensemble?.failovers.some((each) => each.id === id) === true;
  // A replay that began on the live page returns to it.
  const isFromLive = useRef(true);
  if (isEmpty(search)) isFromLive.current = params.id === undefined;
  const isWithdrawn = file === null && ensemble !== null && params.id !== undefined && !isListed;
  const lastLatest = useRef(latest);
  useEffect(() => {
    if (isWithdrawn && id === lastLatest.current) void navigate({ ...LIVE, replace: true });
    lastLatest.current = latest;
  }, [id, latest, isWithdrawn, navigate]);
  if (ensemble === null) return <Heading>{t('verdict.connecting')}</Heading>;
  const outage = file === null ? outages.members.find((each) => each.id === search.outage) : undefined;
  const wantsOutage = file === null && search.outage !== undefined;
  const go = (next: FailoverSearch): void => {
    // A position belongs to one election. Without one, the page goes on to the next election.
    const follows = id === null || (id === latest && isEmpty(next) && isFromLive.current);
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
      outages={outages}
      outage={outage}
      view={file?.view ?? (isListed && !wantsOutage ? data : undefined)}
      error={file === null ? (error ?? failureReason) : null}
      fileName={file?.name}
      isLatest={file === null && (id === latest || !isListed)}
      isMissing={wantsOutage ? isLoaded && outage === undefined : isWithdrawn}
      isChosen={params.id !== undefined}
      search={file === null ? search : (file.search ?? {})}
      onGo={go}
      onLive={goLive}
      onZoom={() => id !== null && void navigate(linkTo(id))}
      onOpen={setFile}
    >
      <ElectionList
        ensemble={ensemble}
        outages={outages}
        error={listError}
        current={file === null ? (search.outage ?? id) : null}
        onChoose={() => setFile(null)}
      />
    </FailoverView>
  );
}
