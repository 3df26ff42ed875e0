import type { GuardView, SafeMode } from '@vivarium/contract';
import { X } from 'lucide-react';
import { useState } from 'react';
import { useTranslate } from '../i18n/language.ts';
import { escapeInvisible } from '../path.ts';
import { useServerNowMs } from '../stores/clock.ts';
import { useRightDisabledReason } from '../stores/disabled-reason.ts';
import { Button, IconButton, SegmentedControl } from '../ui/controls/button.tsx';
import { Field } from '../ui/controls/field.tsx';
import { Form } from '../ui/controls/form.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../ui/overlays/dialog.tsx';
import { useGuardTexts } from './en.ts';
import { formatCountdown } from './format-countdown.ts';
import css from './guard.module.css';
import { unlockStep } from './unlock-step.ts';
import { useGuardChange } from './use-guard-change.ts';

const MODES: readonly SafeMode[] = ['open', 'review', 'locked'];

/** Dialog for setting an ensemble's write protection mode and protected prefixes, and for unlocking it temporarily. */
export function GuardDialog({ guard, onClose }: { readonly guard: GuardView; readonly onClose: () => void }) {
  const t = useGuardTexts();
  const tCommon = useTranslate();
  const nowMs = useServerNowMs();
  const [name, setName] = useState('');
  const [path, setPath] = useState('');
  const { submit: ask, fault } = useGuardChange();
  const { mode, unlockedUntilMs, prefixes, connection } = guard;
  const disabledReason = useRightDisabledReason('unlock');
  const isLocked = mode === 'locked' && unlockedUntilMs === null;
  const protect = async (next: readonly string[]): Promise<void> => {
    if (await ask({ action: 'protect', prefixes: [...next] })) setPath('');
  };
  return (
    <Dialog title={t('title')} onClose={onClose}>
      <div>
        <SegmentedControl
          label={t('mode.label')}
          value={mode}
          disabledReason={disabledReason}
          onChoose={(next) => void ask({ action: 'mode', mode: next })}
          options={MODES.map((value) => ({ value, text: t(`mode.${value}`) }))}
        />
      </div>
      <p className="soft">
        {isLocked && disabledReason !== null
          ? tCommon('write.lockedForRole', { way: tCommon('fault.withoutUnlock') })
          : t(`says.${mode}`)}
      </p>
      {disabledReason === null ? null : <p className="soft">{t('onlyOperators')}</p>}
      {guard.isFileDamaged ? <p className="soft">{t('fileDamaged')}</p> : null}
      {isLocked && guard.unlock !== undefined ? (
        <div className="row">
          <Button
            variant="primary"
            disabledReason={disabledReason}
            onClick={() => {
              onClose();
              unlockStep.set({ next: () => undefined });
            }}
          >
            {t('own.unlock')}
          </Button>
        </div>
      ) : isLocked ? (
        <Form className={css.row} onSubmit={() => void ask({ action: 'unlock', name })}>
          <Field label={t('unlockName', { name: connection })} value={name} onText={setName} />
          <Button
            type="submit"
            variant="primary"
            disabledReason={disabledReason}
            disabled={name !== connection}
          >
            {t('unlock')}
          </Button>
        </Form>
      ) : null}
      {unlockedUntilMs === null ? null : (
        <div className="row">
          <span>{t('unlocked', { left: formatCountdown(unlockedUntilMs - nowMs) })}</span>
          <Button onClick={() => void ask({ action: 'lock' })}>{t('lock')}</Button>
        </div>
      )}
      <FaultNote fault={fault} />
      <section className={css.part} aria-label={t('prefixes')}>
        <h3>{t('prefixes')}</h3>
        <p className="soft">{t('prefixes.note')}</p>
        <ul>
          {prefixes.map((prefix) => (
            <li key={prefix} className={css.prefix}>
              <span className="mono">{escapeInvisible(prefix)}</span>
              {prefix === '/zookeeper' ? null : (
                <IconButton
                  icon={X}
                  label={t('prefixes.drop', { path: escapeInvisible(prefix) })}
                  variant="quiet"
                  disabledReason={disabledReason}
                  disabled={isLocked}
                  onClick={() => void protect(prefixes.filter((each) => each !== prefix))}
                />
              )}
            </li>
          ))}
        </ul>
        <Form
          className={css.row}
          onSubmit={() => {
            if (path.startsWith('/')) void protect([...prefixes, path]);
          }}
        >
          <Field label={t('prefixes.path')} value={path} onText={setPath} />
          <Button type="submit" disabledReason={disabledReason} disabled={isLocked || !path.startsWith('/')}>
            {t('prefixes.add')}
          </Button>
        </Form>
      </section>
      <DialogActions onClose={onClose} />
    </Dialog>
  );
}
