import { useQuery } from '@tanstack/react-query';
import { undoMutation, undoQuery } from '../api/undo.ts';
import { useSubmit } from '../api/use-submit.ts';
import { GuardFields, useGuardDraft } from '../guard/guard-fields.tsx';
import { visible } from '../path.ts';
import { Button } from '../ui/button.tsx';
import { Dialog, dialogCss } from '../ui/dialog.tsx';
import { FaultNote } from '../ui/fault-note.tsx';
import { say } from '../ui/toast.ts';
import { faultOf } from '../wire/fault.ts';
import { useUndoTexts } from './en.ts';
import { LossNotes } from './loss-notes.tsx';
import css from './undo-dialog.module.css';

export interface UndoDialogProps {
  readonly id: string;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Dialog that lists the writes of an undo, each with its expected znode version, and sends them once confirmed. */
export function UndoDialog({ id, onDone, onClose }: UndoDialogProps) {
  const ut = useUndoTexts();
  const { data, error } = useQuery(undoQuery(id));
  const draft = useGuardDraft(...(data?.steps.map(({ path }) => path) ?? []));
  const { submit, isPending, fault } = useSubmit(undoMutation);
  const undo = () =>
    submit(
      { id, guard: draft.guard },
      {
        onSuccess: ({ job }) => {
          say(ut(job === null ? 'undone' : 'undoing'));
          onDone();
        },
      },
    );
  const shown = fault ?? (error === null ? null : faultOf(error));
  return (
    <Dialog title={ut('title')} onClose={onClose}>
      {data === undefined ? null : (
        <>
          <p>{ut('writes', { n: data.writes })}</p>
          <ul className={`mono ${dialogCss.op} ${css.steps}`} data-testid="undo-steps">
            {data.steps.map(({ op, path, expectsVersion }) => (
              <li key={`${op} ${path}`}>
                {op} {visible(path)}
                {expectsVersion === null ? null : ut('expects', { version: expectsVersion })}
              </li>
            ))}
            {data.writes > data.steps.length ? (
              <li>{ut('more', { n: data.writes - data.steps.length })}</li>
            ) : null}
          </ul>
          <LossNotes by="undo" counters={data.counters} kindUnknown={data.kindUnknown} />
          <GuardFields draft={draft} />
        </>
      )}
      {shown === null ? null : <FaultNote fault={shown} />}
      <div className={dialogCss.actions}>
        <Button onClick={onClose} autoFocus>
          {ut('cancel')}
        </Button>
        <Button
          look="primary"
          disabled={isPending || data === undefined || !draft.isReady}
          onClick={() => void undo()}
        >
          {ut('undo')}
        </Button>
      </div>
    </Dialog>
  );
}
