import { type GuardView, REASON_MIN, UNLOCKED_MS } from '@vivarium/contract';
import { clientCountOf } from '@vivarium/timeline';
import { LockOpen } from 'lucide-react';
import { useState } from 'react';
import { formatTime } from '../i18n/format.ts';
import { escapeInvisible } from '../path.ts';
import { useNowMs } from '../stores/clock.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { Field } from '../ui/controls/field.tsx';
import { Form } from '../ui/controls/form.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../ui/overlays/dialog.tsx';
import { useGuardTexts } from './en.ts';
import { useGuardChange } from './use-guard-change.ts';

export interface UnlockDialogProps {
  readonly guard: GuardView;
  /** Called after the ensemble was unlocked. */
  readonly onUnlocked: () => void;
  readonly onClose: () => void;
}

/** Asks for a reason, then unlocks writes to the ensemble for the current user only. */
export function UnlockDialog({ guard, onUnlocked, onClose }: UnlockDialogProps) {
  const t = useGuardTexts();
  const nowMs = useNowMs();
  const clients = useStream(({ ensemble }) =>
    ensemble?.members.reduce((sum, member) => sum + (clientCountOf(member) ?? 0), 0),
  );
  const [typed, setTyped] = useState({ reason: '', ticket: '', name: '' });
  const { submit, fault } = useGuardChange();
  const { connection, prefixes, needsApproval } = guard;
  const isReady = typed.reason.trim().length >= REASON_MIN && typed.name === connection;
  const own = prefixes.filter((prefix) => prefix !== '/zookeeper');
  return (
    <Dialog title={t('unlock.title')} onClose={onClose}>
      <Form
        className={dialogCss.form}
        data-writes="true"
        onSubmit={() => {
          if (isReady) void submit({ action: 'unlock', ...typed }, { onSuccess: onUnlocked });
        }}
      >
        <p className="soft">
          {t('unlock.until', { time: formatTime(nowMs + UNLOCKED_MS) })}{' '}
          {clients === undefined || clients === 0 ? null : t('unlock.clients', { n: clients })}
        </p>
        <Field
          label={t('unlock.reason', { n: REASON_MIN })}
          value={typed.reason}
          isMono={false}
          spellCheck
          maxLength={500}
          onText={(reason) => setTyped({ ...typed, reason })}
        />
        <div className={dialogCss.pair}>
          <Field
            label={t(guard.needsReason === true ? 'ticket' : 'unlock.ticket')}
            value={typed.ticket}
            maxLength={100}
            onText={(ticket) => setTyped({ ...typed, ticket })}
          />
          <Field
            label={t('unlock.name', { name: connection })}
            value={typed.name}
            onText={(name) => setTyped({ ...typed, name })}
          />
        </div>
        {own.length === 0 && needsApproval !== true ? null : (
          <ul className="soft">
            {own.length === 0 ? null : (
              <li>{t('unlock.protected', { paths: own.map(escapeInvisible).join(', ') })}</li>
            )}
            {needsApproval === true ? <li>{t('unlock.approval')}</li> : null}
          </ul>
        )}
        <FaultNote fault={fault} />
        <DialogActions onCancel={onClose}>
          <Button type="submit" variant="primary" disabled={!isReady}>
            <LockOpen size={14} />
            {t('unlock.do')}
          </Button>
        </DialogActions>
      </Form>
    </Dialog>
  );
}
