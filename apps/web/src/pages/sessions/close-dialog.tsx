import type { BlastRadius, Fault } from '@vivarium/contract';
import { useState } from 'react';
import { GuardFields, useGuardDraft } from '../../shared/guard/guard-fields.tsx';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStore } from '../../shared/store.ts';
import { live } from '../../shared/stores/live.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Dialog, dialogCss } from '../../shared/ui/dialog.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { say } from '../../shared/ui/toast.ts';
import { faultOf } from '../../shared/wire/fault.ts';
import { useSessionTexts } from './en.ts';
import { sessionsApi } from './sessions-api.ts';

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
  const st = useSessionTexts();
  const { session, told } = blast;
  const { alias, ephemeralCount } = session;
  const name = useStore(live, (now) => now.ensemble?.members.find(({ id }) => id === session.member)?.name);
  const draft = useGuardDraft();
  const [fault, setFault] = useState<Fault | null>(null);
  const [isSending, setSending] = useState(false);
  const close = async () => {
    setSending(true);
    setFault(null);
    try {
      const { vanished } = await sessionsApi.close({ alias, guard: draft.guard });
      say(vanished === null ? st('closed', { alias }) : st('closedVanished', { alias, n: vanished }));
      onDone();
    } catch (error) {
      setFault(faultOf(error));
      setSending(false);
    }
  };
  return (
    <Dialog
      title={st('closeTitle', { alias: role === null ? alias : `${role} (${alias})` })}
      danger
      onClose={onClose}
    >
      <p className={`mono ${dialogCss.op}`}>{st('closeOp', { alias, member: name ?? '—' })}</p>
      <p data-testid="close-follows">
        {ephemeralCount === null
          ? st('closeUnknown')
          : st('closeFollows', { ephemerals: ephemeralCount, told: told.length })}
        {session.own ? t('between.sentences') + st('closeOwn') : null}
      </p>
      <GuardFields draft={draft} />
      {fault === null ? null : <FaultNote fault={fault} />}
      <div className={dialogCss.actions}>
        <Button onClick={onClose} autoFocus>
          {st('keep')}
        </Button>
        <Button look="danger" disabled={isSending} onClick={() => void close()}>
          {st('close')}
        </Button>
      </div>
    </Dialog>
  );
}
