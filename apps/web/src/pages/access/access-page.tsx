import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { accessQuery } from '../../shared/api/access.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane, Panes } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { type AccessSearch, validateAccessSearch } from '../../shared/url/access-search.ts';
import css from './access.module.css';
import { AnswerHeading, AnswerPane } from './answer-pane.tsx';
import { useAccessTexts } from './en.ts';
import { AccessRules, LastActions, UserIdentity } from './facts.tsx';
import { RightsTable } from './rights-table.tsx';

/** Page that explains whether a user may perform an action, and why. The query is stored in the URL. */
export function AccessPage() {
  const t = useAccessTexts();
  const search = validateAccessSearch(useSearch({ strict: false }));
  const navigate = useNavigate();
  const { data, error } = useQuery(accessQuery(search));
  usePageTitle(t('title'));
  const ask = (changed: Partial<AccessSearch>): void =>
    void navigate({ to: '/access', search: { ...search, ...changed }, replace: true });
  if (error !== null) return <ErrorNote error={error} />;
  if (data === undefined) return null;
  if (data.who === null && data.people.length === 0)
    return (
      <>
        <Heading>{t('title')}</Heading>
        <Panes>
          <Pane title={t('title')} head={null}>
            <EmptyState title={t('everything')} />
          </Pane>
        </Panes>
      </>
    );
  return (
    <>
      <AnswerHeading view={data} search={search} />
      <div className={`page ${css.page}`} data-testid="access">
        <div className="column">
          <AnswerPane view={data} search={search} onAsk={ask} />
          <RightsTable rows={data.rows} asked={search} />
          {data.actions.length === 0 ? null : <LastActions actions={data.actions} />}
        </div>
        <div className="column">
          <UserIdentity who={data.who} />
          <AccessRules lines={data.lines} />
        </div>
      </div>
    </>
  );
}
