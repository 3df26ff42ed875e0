import type { BlastRadius } from '@vivarium/contract';
import { closeSessionMutation } from '../../shared/api/sessions.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { knowsAllWatches } from '../../shared/four-letter/watch-gaps.tsx';
import { GuardFields, useGuardDraftFor } from '../../shared/guard/guard-fields.tsx';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { showDoneToast } from '../../shared/ui/overlays/toast.ts';
import { useShownId } from './client-name.ts';
import { useSessionTexts } from './en.ts';

export interface CloseDialogProps {
  readonly blast: BlastRadius;
  /** The client's role in a recognised product such as Kafka, for example "broker 3". */
  readonly role: string | null;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Confirmation dialog for closing a session. The effect is the same as if the client had closed the session itself. */
export function CloseDialog({ blast, role, onDone, onClose }: CloseDialogProps) {
  const t = useTranslate();
  const tSession = useSessionTexts();
  const { session, told } = blast;
  const { alias, ephemeralCount } = session;
  const id = useShownId()(session);
  const nameOfMember = useMemberName();
  const name = session.member === null ? null : nameOfMember(session.member);
  const draft = useGuardDraftFor('operate', [], []);
  const { submit, isPending, fault } = useSubmit(closeSessionMutation);
  const close = () =>
    submit(
      { alias, guard: draft.guard },
      {
        onSuccess: ({ vanished }) => {
          showDoneToast(
            vanished === null
              ? tSession('closed', { alias: id })
              : tSession('closedVanished', { alias: id, n: vanished }),
          );
          onDone();
        },
      },
    );
  return (
    <Dialog
      title={tSession('closeTitle', { alias: role === null ? id : `${role} (${id})` })}
      danger
      onClose={onClose}
    >
      <p className={`mono ${dialogCss.op}`}>{tSession('closeOp', { alias: id, member: name ?? '—' })}</p>
      <p data-testid="close-follows">
        {ephemeralCount === null
          ? tSession('closeUnknown')
          : tSession(
              ephemeralCount === 0 || knowsAllWatches(blast.blind) ? 'closeFollows' : 'closeFollowsUnsure',
              {
                ephemerals: ephemeralCount,
                told: told.length,
              },
            )}
        {session.own ? t('between.sentences') + tSession('closeOwn') : null}
      </p>
      <GuardFields draft={draft} />
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose} autoFocus>
        <Button variant="danger" disabled={isPending} onClick={() => void close()}>
          {tSession('close')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
