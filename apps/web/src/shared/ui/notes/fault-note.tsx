import type { Fault } from '@vivarium/contract';
import { CircleAlert, Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { pageAddress } from '../../http/address.ts';
import { faultOf, isSignedOut } from '../../http/fault.ts';
import { useFaultText, useTranslate } from '../../i18n/language.ts';
import { escapeInvisible } from '../../path.ts';
import { hasConnectionProblem, isLeaderless, useStream } from '../../stores/stream-store.ts';
import { whyAddress } from '../../url/access-search.ts';
import { ManualLink } from '../links/manual-link.tsx';
import css from './fault-note.module.css';

export interface FaultNoteProps {
  readonly fault: Fault | null;
  /** The exact cause and its remedy. It replaces the general texts of the fault's code. */
  readonly cause?: string | null;
}

/** Shows an error, if there is one. It is only a short note while the top bar or a banner names the cause. */
export function FaultNote({ fault, cause = null }: FaultNoteProps) {
  const t = useTranslate();
  const isOutage = useStream(isLeaderless);
  const hasProblem = useStream(hasConnectionProblem);
  const asksToSignIn = useStream(({ link }) => link.state === 'refused' && isSignedOut(link.fault));
  const textOf = useFaultText();
  if (fault === null) return null;
  if (fault.code === 'WRITE_CANCELED')
    return (
      <p role="status" className="note">
        {textOf(fault).meaning}
      </p>
    );
  const isShownAbove = isSignedOut(fault)
    ? asksToSignIn
    : (isOutage || hasProblem) && fault.code === 'CONNECTIONLOSS';
  if (!isShownAbove) return <FaultAlert fault={fault} cause={cause} />;
  const lossKey = hasProblem ? 'problem.unavailable' : 'outage.unavailable';
  return (
    <p role="status" className="note">
      {t(isSignedOut(fault) ? 'link.unavailable' : lossKey)}
    </p>
  );
}

/** Shows an error with its code, its meaning and what to do. */
export function FaultAlert({ fault, cause = null }: FaultNoteProps & { readonly fault: Fault }) {
  const t = useTranslate();
  const textOf = useFaultText();
  const text = textOf(fault);
  const below = useStream(({ guard }) => guard?.access?.below.map(escapeInvisible).join(t('between.items')));
  const isOutside = fault.code === 'NO_RIGHT' && fault.details?.right === 'edit' && Boolean(below);
  const isBackup = fault.details?.right === 'backup';
  const Icon = fault.code === 'NOAUTH' ? Lock : CircleAlert;
  return (
    <div role="alert" className={css.note}>
      <Icon size={16} />
      <span>
        <span className={`mono ${css.code}`}>{fault.code}</span> {cause ?? text.meaning}
        <ManualLink topic={fault.code === 'CONNECTIONLOSS' ? 'connectionLoss' : 'errors'} />
      </span>
      {cause !== null ? null : (
        <span className={css.next}>
          {fault.needs === undefined ? (
            <>
              {t('fault.next')} {withCode(text.next)}
            </>
          ) : (
            <>
              {isOutside ? t('write.below', { below: below ?? '' }) : null}
              {fault.code === 'NO_RIGHT' && !isOutside
                ? t(isBackup ? 'fault.backup' : 'fault.role', { role: t(`role.${fault.needs.role}`) })
                : null}
              {fault.code === 'NO_RIGHT' ? null : text.next}
              {t('between.sentences')}
              {fault.needs.helpers.length === 0
                ? null
                : t(fault.code === 'NO_RIGHT' && !isOutside && !isBackup ? 'fault.helpers' : 'fault.ask', {
                    names: fault.needs.helpers.join(', '),
                  })}
              {t('between.sentences')}
              <a href={pageAddress(whyAddress(fault))}>{t('fault.why')}</a>
            </>
          )}
        </span>
      )}
    </div>
  );
}

/** A `FaultNote` for a thrown error. Null, as a successful query has it, shows nothing. */
export function ErrorNote({ error }: { readonly error: unknown }) {
  return <FaultNote fault={error === null ? null : faultOf(error)} />;
}

/** Sets the parts between backticks as code, so that they can be copied exactly. */
function withCode(text: string): ReactNode[] {
  return text.split(/`([^`]+)`/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <code key={part} className="mono">
        {part}
      </code>
    ),
  );
}
