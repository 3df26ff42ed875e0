import { useChecks } from '../../shared/health/use-checks.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Panes } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { ChecksPane } from './checks-pane.tsx';
import { ExplainDialog } from './explain-dialog.tsx';
import { FindingsPane } from './findings-pane.tsx';
import { HealthHeading } from './health-heading.tsx';
import { ResolvedPane } from './resolved-pane.tsx';
import { Tiles } from './tiles.tsx';
import { useHealthSearch } from './use-health-search.ts';

/** Shows the verdict, a tile for each area, the problems, and the checks behind them. */
export function HealthPage() {
  const t = useTranslate();
  usePageTitle(t('nav.health'));
  const [{ dialog }, go] = useHealthSearch();
  const { data: checks, error } = useChecks();
  return (
    <>
      <HealthHeading checks={checks} />
      <Panes>
        <ErrorNote error={error} />
        <Tiles checks={error === null ? checks : undefined} />
        <FindingsPane checks={checks} />
        {checks === undefined ? null : <ChecksPane checks={checks} />}
        {checks?.resolved === undefined ? null : <ResolvedPane {...checks.resolved} />}
      </Panes>
      {dialog === 'explain' ? <ExplainDialog onClose={() => go({ dialog: undefined })} /> : null}
    </>
  );
}
