import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import type { BackupsView, BackupView } from '@vivarium/contract';
import { useState } from 'react';
import { backUpMutation, backupsQuery } from '../../shared/api/backups.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { currentEnsemble, pageAddress } from '../../shared/http/address.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Details, ListPage } from '../../shared/ui/layout/list-page.tsx';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane, Panes } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote, FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { BackupActions, BackupDetails } from './backup-details.tsx';
import css from './backups.module.css';
import { BackupsHeading, Notices } from './backups-heading.tsx';
import { useBackupTexts } from './en.ts';
import { ListPane } from './list-pane.tsx';
import { RestoreChoice } from './restore-choice.tsx';
import { SchedulePane } from './schedule-pane.tsx';

/** Lists the backups with their schedule and sources, and makes, opens and restores them. */
export function BackupsPage() {
  const tCommon = useTranslate();
  const t = useBackupTexts();
  usePageTitle(tCommon('nav.backups'));
  const areRightsKnown = useStream(({ guard }) => guard !== null);
  const isDenied = useRightDisabledReason('backup') !== null;
  const { data: view, error } = useQuery({ ...backupsQuery, enabled: areRightsKnown && !isDenied });
  if (view !== undefined && !isDenied) return <Backups view={view} error={error} />;
  const why = pageAddress(`/access?${new URLSearchParams({ right: 'backup', on: currentEnsemble })}`);
  return (
    <>
      <Heading>{isDenied || error === null ? tCommon('nav.backups') : t('head.unlisted')}</Heading>
      <Panes>
        {isDenied ? (
          <Pane title={tCommon('nav.backups')} head={null}>
            <EmptyState title={t('denied')} action={<a href={why}>{tCommon('fault.why')}</a>}>
              {t('denied.why')}
            </EmptyState>
          </Pane>
        ) : error === null ? (
          <p className="soft">{t('loading')}</p>
        ) : (
          <ErrorNote error={error} />
        )}
      </Panes>
    </>
  );
}

/** `error` is that of the last poll; the list is then the last one that arrived. */
function Backups({ view, error }: { readonly view: BackupsView; readonly error: Error | null }) {
  const t = useBackupTexts();
  const id = useSearch({ from: '/c/$conn/backups', shouldThrow: false })?.id;
  const navigate = useNavigate({ from: '/c/$conn/backups' });
  const [restoring, setRestoring] = useState<BackupView | null>(null);
  const selected = view.backups.find((each) => each.id === id);
  const close = () => void navigate({ search: {}, replace: true });
  const { submit, isPending, fault } = useSubmit(backUpMutation);
  const isBusy = isPending || view.running !== null;
  // A disabled button would lose the keyboard focus.
  const start = (
    <Button variant="primary" aria-disabled={isBusy} onClick={() => isBusy || void submit(undefined)}>
      {t(isBusy ? 'start.busy' : 'start')}
    </Button>
  );
  return (
    <>
      <BackupsHeading view={view} start={start} />
      <ListPage current={selected?.id} onClose={close}>
        <div className="column">
          <ErrorNote error={error} />
          <FaultNote fault={fault} />
          <Notices view={view} />
          <ListPane
            view={view}
            selectedId={selected?.id}
            onSelect={(next) => void navigate({ search: { id: next }, replace: true })}
            onRestore={setRestoring}
            start={start}
          />
        </div>
        {selected === undefined ? (
          <div className="column">
            <SchedulePane view={view} />
          </div>
        ) : (
          <Details
            title={formatTimestamp(selected.atMs)}
            caption={t(`trigger.${selected.trigger}`)}
            label={t('details')}
            onClose={close}
          >
            <div className={css.body}>
              <BackupActions backup={selected} onRestore={() => setRestoring(selected)} />
              <BackupDetails key={selected.id} backup={selected} view={view} />
            </div>
          </Details>
        )}
      </ListPage>
      {restoring === null ? null : (
        <RestoreChoice backup={restoring} view={view} onClose={() => setRestoring(null)} />
      )}
    </>
  );
}
