import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { detailsQuery } from '../../shared/api/application-page.ts';
import { TryProcesses } from '../../shared/demo/try-processes.tsx';
import { faultOf } from '../../shared/http/fault.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { AgedNote } from '../../shared/ui/notes/aged-note.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import type { ApplicationsSearch } from '../../shared/url/page-search.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import { ApplicationList } from './application-list.tsx';
import css from './applications.module.css';
import { LevelContext } from './cells.tsx';
import { useApplicationsTexts } from './en.ts';
import { Heading, Notes, Toolbar } from './heading.tsx';
import { ApplicationLoading, ApplicationNotFound } from './placeholders.tsx';
import { ProblemsPane } from './problems-pane.tsx';
import { levelOf, useIsJudgedByHealth, useShownProblems } from './shown-problems.ts';
import { Tables } from './tables.tsx';
import { type ApplicationListItem, useSortedApplications } from './use-sorted-applications.ts';

/** Lists the applications, or shows one from the server's model of it: its problems, processes, units and backlogs. */
export function ApplicationsPage() {
  const t = useTranslate();
  const search = useSearch({ from: '/c/$conn/applications', shouldThrow: false });
  const { listed, error, isPartial } = useSortedApplications(true);
  const shown = listed?.find(({ id }) => id === search?.app);
  usePageTitle(shown?.name ?? t('nav.applications'));
  // The address changes before this component is unmounted.
  if (search === undefined) return null;
  const { app } = search;
  if (app !== undefined) return <Application key={app} id={app} {...{ shown, search, isPartial }} />;
  if (listed === undefined) return <ApplicationLoading error={error} />;
  return (
    <ApplicationList
      applications={listed}
      error={error}
      isPartial={isPartial}
      preview={(id) => (
        <Preview key={id} id={id} shown={listed.find((each) => each.id === id)} search={search} />
      )}
    />
  );
}

interface ApplicationProps {
  readonly id: string;
  readonly shown: ApplicationListItem | undefined;
  readonly search: ApplicationsSearch;
  readonly isPartial: boolean;
}

/** Returns the model of an application, its problems, and a function that changes the filters of its tables. */
function useApplication(id: string) {
  const navigate = useNavigate({ from: '/c/$conn/applications' });
  const of = { id, at: usePastMoment()?.at ?? null };
  const { data: details, error } = useQuery(detailsQuery(of));
  const problems = useShownProblems(details);
  const level = levelOf(problems, useIsJudgedByHealth());
  const go = (next: ApplicationsSearch) =>
    void navigate({ search: (current: ApplicationsSearch) => ({ ...current, ...next }), replace: true });
  return { of, details, error, problems, level, go };
}

function Preview({ id, shown, search }: Omit<ApplicationProps, 'isPartial'>) {
  const { of, details, error, level, go } = useApplication(id);
  return (
    <>
      <ErrorNote error={error} />
      {details === undefined ? null : (
        <LevelContext value={level}>
          {of.at === null ? <AgedNote readAtMs={details.readAtMs} /> : null}
          <Notes details={details} isProbable={shown?.certainty === 'probable'} />
          <Tables {...{ of, details, search, go }} />
        </LevelContext>
      )}
    </>
  );
}

function Application({ id, shown, search, isPartial }: ApplicationProps) {
  const t = useApplicationsTexts();
  const { of, details, error, problems, level, go } = useApplication(id);
  if (error !== null && faultOf(error).code === 'NOT_FOUND')
    return (
      <ApplicationNotFound
        title={t('absent', { id: escapeInvisible(id) })}
        why={t('absent.why')}
        isPartial={isPartial}
      />
    );
  if (details === undefined) return <ApplicationLoading error={error} />;
  return (
    <LevelContext value={level}>
      <Toolbar details={details} />
      <Heading details={details} problems={problems} hasFailed={error !== null} />
      <div className={`page ${css.page}`}>
        {of.at === null ? <AgedNote readAtMs={details.readAtMs} /> : null}
        <ErrorNote error={error} />
        {of.at === null ? <TryProcesses root={details.root} /> : null}
        <ProblemsPane problems={problems} />
        <Notes details={details} isProbable={shown?.certainty === 'probable'} />
        <Tables {...{ of, details, search, go }} />
      </div>
    </LevelContext>
  );
}
