import { useQuery } from '@tanstack/react-query';
import type { FilesAdvice, RepairPlan, RepairResult } from '@vivarium/contract';
import { useState } from 'react';
import { repairMutation, repairPlanQuery } from '../../shared/api/files.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { Copyable, useLocalText } from '../../shared/health/finding-parts.tsx';
import { faultOf } from '../../shared/http/fault.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Field } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { Callout } from '../../shared/ui/layout/facts.tsx';
import { WrappingPath } from '../../shared/ui/links/links.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { ProgressBar } from '../../shared/ui/notes/progress-bar.tsx';
import { Dialog, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { useFilesTexts } from './en.ts';
import css from './files.module.css';

interface RepairDialogProps {
  readonly repair: NonNullable<FilesAdvice['repair']>;
  readonly onRepaired: (result: RepairResult) => void;
  readonly onClose: () => void;
}

/** Lists what a repaired copy would lack, then writes it into a new folder. */
export function RepairDialog({ repair: { copy, without }, onRepaired, onClose }: RepairDialogProps) {
  const t = useFilesTexts();
  const local = useLocalText();
  const { data: plan, error } = useQuery(repairPlanQuery(copy, without));
  const { submit, isPending, data: result, fault } = useSubmit(repairMutation);
  const [typed, setTyped] = useState<string | null>(null);
  const to = typed ?? plan?.suggestedTo ?? '';
  const isPossible = plan?.refusal === null;
  const refusal = plan?.refusal ?? result?.refusal ?? null;
  const problem = error === null ? fault : faultOf(error);
  const onSubmit = (): void => {
    void submit({ copy, without, to: to.trim() }, { onSuccess: (done) => done.refusal ?? onRepaired(done) });
  };
  return (
    <Dialog title={t('repair.title', { name: escapeInvisible(copy) })} onClose={onClose}>
      <Form className={dialogCss.form} onSubmit={onSubmit}>
        {isPossible ? (
          <>
            <Losses plan={plan} />
            <Field label={t('repair.to')} value={to} onText={setTyped} autoFocus required />
            <details>
              <summary className={dialogCss.note}>{t('repair.command')}</summary>
              <Copyable text={plan.command} />
            </details>
          </>
        ) : null}
        {isPending || (plan === undefined && error === null) ? (
          <>
            <p role="status">{t(isPending ? 'repair.writing' : 'repair.planning')}</p>
            <ProgressBar label={t(isPending ? 'repair.writing' : 'repair.planning')} share={null} />
          </>
        ) : null}
        {refusal === null ? null : (
          <Callout tone="failure" title={t('repair.refused')}>
            {local(refusal)}
          </Callout>
        )}
        <FaultNote fault={problem} />
        <div className={dialogCss.actions}>
          {/* Closing the dialog does not stop a repair under way. */}
          <Button onClick={onClose}>{t(isPending ? 'close' : 'cancel')}</Button>
          <Button type="submit" variant="primary" disabled={!isPossible || isPending || to.trim() === ''}>
            {t('repair.submit')}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}

function Losses({ plan: { summary, changes, lost, lostCount, unreadable } }: { readonly plan: RepairPlan }) {
  const t = useFilesTexts();
  const local = useLocalText();
  return (
    <>
      <Callout tone={lostCount + unreadable.length > 0 ? 'caution' : 'plain'} title={local(summary)}>
        {t('repair.untouched')}
      </Callout>
      <ul className={css.changes}>
        {[...changes, ...unreadable].map((text) => (
          <li key={text.en}>{local(text)}</li>
        ))}
      </ul>
      {lost.length === 0 ? null : (
        <div>
          <h3 className="label">{t('lost', { n: lostCount })}</h3>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
          <ul className={css.lost} tabIndex={0} aria-label={t('lost', { n: lostCount })}>
            {lost.map(({ zxid, atMs, op, paths, pathCount, why }) => (
              <li key={zxid}>
                <span className="mono">{zxid}</span>
                <strong>{op}</strong>
                <span className="label">{local(why)}</span>
                <time className="mono label">{formatTimestamp(atMs)}</time>
                {paths.map((path) => (
                  <p key={path} className="mono" title={escapeInvisible(path)}>
                    <WrappingPath path={path} charsMax={64} />
                  </p>
                ))}
                {pathCount > paths.length ? (
                  <p className="label">{t('lost.paths', { n: pathCount - paths.length })}</p>
                ) : null}
              </li>
            ))}
          </ul>
          {lostCount > lost.length ? <p className="label">{t('lost.more', { n: lost.length })}</p> : null}
        </div>
      )}
    </>
  );
}
