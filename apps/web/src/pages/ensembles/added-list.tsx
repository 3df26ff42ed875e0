import { Link } from '@tanstack/react-router';
import type { SavedConnection } from '@vivarium/contract';
import { useState } from 'react';
import { removeEnsembleMutation, switchEnsembleMutation } from '../../shared/api/ensembles.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useSavedTexts } from '../../shared/connection/saved-en.ts';
import { SavedStatus } from '../../shared/connection/saved-status.tsx';
import { useSavedConnections } from '../../shared/connection/use-saved.ts';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { Button, buttonLook } from '../../shared/ui/button.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/dialog.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { saveText } from '../../shared/ui/save-file.ts';
import { pageAddress } from '../../shared/wire/address.ts';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';

/** Lists the connections that were made on the page, also those that are disconnected or cannot be reached. */
export function AddedList({ className }: { readonly className: string | undefined }) {
  const at = useAddTexts();
  const { connections = [], error } = useSavedConnections();
  if (connections.length === 0) return null;
  return (
    <Pane title={at('list')} className={className}>
      <ul className={css.added}>
        {connections.map((saved) => (
          <Row key={saved.name} saved={saved} isStale={error !== null} />
        ))}
      </ul>
    </Pane>
  );
}

function Row({ saved, isStale }: { readonly saved: SavedConnection; readonly isStale: boolean }) {
  const at = useAddTexts();
  const st = useSavedTexts();
  const [isLeaving, setLeaving] = useState(false);
  const { submit, isPending, fault } = useSubmit(switchEnsembleMutation);
  const { name, title, tag, connect, status, yaml } = saved;
  const isOff = status.kind === 'disconnected';
  return (
    <li data-testid="saved-connection" data-status={status.kind}>
      <div className={css.about}>
        <p className="row">
          <a href={pageAddress(`/c/${name}`)}>{title}</a>
          {tag === null ? null : <Tag tag={tag} />}
          {connect === title ? null : <span className="mono soft">{connect}</span>}
        </p>
        {isStale ? <p className="soft">{st('status.unknown')}</p> : <SavedStatus status={status} />}
        <FaultNote fault={fault} />
      </div>
      <div className="row">
        <Link to="/add" search={{ edit: name }} className={buttonLook()}>
          {at('edit')}
        </Link>
        <Button
          disabled={isPending || status.kind === 'replaced'}
          onClick={() => void submit({ name, part: 'connection', isOn: isOff })}
        >
          {st(isOff ? 'connect' : 'disconnect')}
        </Button>
        <Button title={at('exportNote')} onClick={() => saveText('vivarium.yaml', yaml, 'application/yaml')}>
          {at('export')}
        </Button>
        <Button aria-label={at('removeIt', { name: title })} onClick={() => setLeaving(true)}>
          {at('remove')}
        </Button>
      </div>
      {isLeaving ? <RemoveDialog saved={saved} onClose={() => setLeaving(false)} /> : null}
    </li>
  );
}

function RemoveDialog({ saved, onClose }: { readonly saved: SavedConnection; readonly onClose: () => void }) {
  const at = useAddTexts();
  const { submit, fault } = useSubmit(removeEnsembleMutation);
  return (
    <Dialog title={at('removeIt', { name: saved.title })} onClose={onClose}>
      <p className={dialogCss.note}>{at('removeNote')}</p>
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose}>
        <Button look="danger" onClick={() => void submit(saved.name, { onSuccess: onClose })}>
          {at('remove')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
