import { useNavigate } from '@tanstack/react-router';
import type { SavedConnection } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { removeEnsembleMutation, switchEnsembleMutation } from '../../shared/api/ensembles.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useSavedTexts } from '../../shared/connection/saved-en.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { saveText } from '../../shared/ui/output/save-file.ts';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import type { MenuItem } from '../../shared/ui/overlays/menu.tsx';
import { useAddTexts } from './add-en.ts';

interface SavedActions {
  readonly of: (saved: SavedConnection) => readonly MenuItem[];
  /** The error of the last action, and the question before a removal. */
  readonly feedback: ReactNode;
}

/** Returns what can be done with a saved connection. */
export function useSavedActions(): SavedActions {
  const t = useAddTexts();
  const tSaved = useSavedTexts();
  const navigate = useNavigate();
  const [leaving, setLeaving] = useState<SavedConnection | null>(null);
  const { submit, isPending, fault } = useSubmit(switchEnsembleMutation);
  const of = (saved: SavedConnection): readonly MenuItem[] => {
    const { name, status, yaml } = saved;
    const isOff = status.kind === 'disconnected';
    return [
      { id: 'edit', text: t('edit'), run: () => void navigate({ to: '/add', search: { edit: name } }) },
      {
        id: 'switch',
        text: tSaved(isOff ? 'connect' : 'disconnect'),
        disabled: isPending || status.kind === 'replaced',
        run: () => void submit({ name, part: 'connection', isOn: isOff }),
      },
      { id: 'export', text: t('export'), run: () => saveText('vivarium.yaml', yaml, 'application/yaml') },
      { id: 'remove', text: t('remove'), run: () => setLeaving(saved) },
    ];
  };
  const feedback = (
    <>
      <FaultNote fault={fault} />
      {leaving === null ? null : <RemoveDialog saved={leaving} onClose={() => setLeaving(null)} />}
    </>
  );
  return { of, feedback };
}

function RemoveDialog({ saved, onClose }: { readonly saved: SavedConnection; readonly onClose: () => void }) {
  const t = useAddTexts();
  const { submit, fault } = useSubmit(removeEnsembleMutation);
  return (
    <Dialog title={t('removeIt', { name: saved.title })} onClose={onClose}>
      <p className={dialogCss.note}>{t('removeNote')}</p>
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose}>
        <Button variant="danger" onClick={() => void submit(saved.name, { onSuccess: onClose })}>
          {t('remove')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
