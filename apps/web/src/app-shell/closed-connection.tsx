import type { SavedConnection } from '@vivarium/contract';
import { switchEnsembleMutation } from '../shared/api/ensembles.ts';
import { useSubmit } from '../shared/api/use-submit.ts';
import { EditConnectionLink } from '../shared/connection/edit-link.tsx';
import { useSavedTexts } from '../shared/connection/saved-en.ts';
import { SavedStatus } from '../shared/connection/saved-status.tsx';
import { currentEnsemble, pageAddress } from '../shared/http/address.ts';
import { Button, buttonClass } from '../shared/ui/controls/button.tsx';
import { Heading } from '../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../shared/ui/layout/page-title.ts';
import { Pane, Panes } from '../shared/ui/layout/pane.tsx';
import { FaultNote } from '../shared/ui/notes/fault-note.tsx';

/** Shown at the address of a saved connection that is disconnected, cannot start, or leads to another ensemble now. */
export function ClosedConnection({ saved: { name, title, status } }: { readonly saved: SavedConnection }) {
  const t = useSavedTexts();
  const { submit, isPending, fault } = useSubmit(switchEnsembleMutation);
  usePageTitle(title);
  const isClosed = name === currentEnsemble && (status.kind === 'disconnected' || status.kind === 'failed');
  const connect = () =>
    submit({ name, part: 'connection', isOn: true }, { onSuccess: () => location.reload() });
  return (
    <>
      <Heading>{title}</Heading>
      <Panes>
        <Pane title={title}>
          <div className="note column">
            {name === currentEnsemble ? <SavedStatus status={status} /> : <p>{t('moved')}</p>}
            <div className="row">
              {isClosed ? (
                <Button variant="primary" disabled={isPending} onClick={() => void connect()}>
                  {t('connect')}
                </Button>
              ) : (
                <a href={pageAddress(`/c/${name}`)} className={buttonClass('primary')}>
                  {t('open')}
                </a>
              )}
              <EditConnectionLink />
            </div>
            <FaultNote fault={fault} />
          </div>
        </Pane>
      </Panes>
    </>
  );
}
