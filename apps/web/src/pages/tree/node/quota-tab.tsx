import { useQuery } from '@tanstack/react-query';
import type { NodeView, QuotaLimits, QuotaView } from '@vivarium/contract';
import { useState } from 'react';
import { quotaQuery, setQuotaMutation } from '../../../shared/api/quota.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { GuardFields, useGuardDraftFor } from '../../../shared/guard/guard-fields.tsx';
import { formatBytes, formatCount } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Field } from '../../../shared/ui/controls/field.tsx';
import { Form } from '../../../shared/ui/controls/form.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import { showDoneToast } from '../../../shared/ui/overlays/toast.ts';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';
import { FailedSheet, Sheet } from './sheet.tsx';

const FIELDS = ['nodesSoft', 'nodesHard', 'bytesSoft', 'bytesHard'] as const;
type Limit = (typeof FIELDS)[number];

/** Shows the limits and the usage of a subtree. The quota may be set on an ancestor. */
export function QuotaTab({ node, canWrite }: { readonly node: NodeView; readonly canWrite: boolean }) {
  const t = useNodeTexts();
  const { data, error } = useQuery(quotaQuery(node.path));
  if (error !== null) return <FailedSheet error={error} />;
  if (data === undefined) return null;
  const isAbove = data.at !== null && data.at !== node.path;
  return (
    <Sheet tab="quota">
      <p>
        {data.at === null
          ? t('quota.none')
          : isAbove
            ? t('quota.above', { path: escapeInvisible(data.at) })
            : t('quota.here')}
      </p>
      <Bars quota={data} />
      <p className="soft">{t('quota.note')}</p>
      {isAbove || node.path === '/' ? null : (
        <Limits key={JSON.stringify(data.limits)} quota={data} canWrite={canWrite} />
      )}
    </Sheet>
  );
}

function Bars({ quota }: { readonly quota: QuotaView }) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const { limits, usage } = quota;
  if (limits === null || usage === null) return null;
  const rows = [
    ['nodes', usage.nodes, limits.nodesSoft, limits.nodesHard],
    ['bytes', usage.bytes, limits.bytesSoft, limits.bytesHard],
  ] as const;
  return rows.map(([what, used, soft, hard]) => {
    const top = Math.max(used, soft ?? 0, hard ?? 0, 1);
    const format = (n: number) => (what === 'bytes' ? formatBytes(n, t) : formatCount(n));
    const over = hard !== null && used > hard ? 'hard' : soft !== null && used > soft ? 'soft' : 'none';
    return (
      <div key={what} className="field" data-over={over} data-testid={`quota-${what}`}>
        <span>
          {tNode(`quota.${what}`)} <strong className="mono">{format(used)}</strong>
        </span>
        <span className={css.quotaBar} aria-hidden="true">
          <span style={{ width: `${(100 * used) / top}%` }} />
          {soft === null ? null : <i data-limit="soft" style={{ left: `${(100 * soft) / top}%` }} />}
          {hard === null ? null : <i data-limit="hard" style={{ left: `${(100 * hard) / top}%` }} />}
        </span>
        <span className="label">
          {soft === null ? '' : tNode('quota.soft', { n: format(soft) })}
          {soft !== null && hard !== null ? ' · ' : ''}
          {hard === null ? '' : tNode('quota.hard', { n: format(hard) })}
          {soft === null && hard === null ? tNode('quota.free') : ''}
          {over === 'none' ? '' : ` · ${tNode(`quota.over.${over}`)}`}
        </span>
      </div>
    );
  });
}

interface LimitsProps {
  readonly quota: QuotaView;
  readonly canWrite: boolean;
}

function Limits({ quota, canWrite }: LimitsProps) {
  const t = useNodeTexts();
  // Quotas are stored below /zookeeper, so the user must confirm a write to that protected prefix.
  const guard = useGuardDraftFor('maintain', [quota.path], ['/zookeeper/quota']);
  const [typed, setTyped] = useState(() => eachLimit((field) => String(quota.limits?.[field] ?? '')));
  const { submit: setQuota, fault } = useSubmit(setQuotaMutation);
  const send = (limits: QuotaLimits | null) =>
    setQuota(
      { path: quota.path, limits, guard: guard.guard },
      { onSuccess: () => showDoneToast(t(limits === null ? 'quota.gone' : 'quota.set')) },
    );
  const limits = limitsOf(typed);
  const isReady = canWrite && guard.isReady;
  const submit = (): void => {
    if (isReady && limits !== null) void send(limits);
  };
  return (
    <Form className="column" onSubmit={submit}>
      <div className={dialogCss.pair}>
        {FIELDS.map((field) => (
          <Field
            key={field}
            label={t(`quota.${field}`)}
            type="number"
            min={0}
            value={typed[field]}
            placeholder={t('quota.free')}
            onText={(text) => setTyped({ ...typed, [field]: text })}
          />
        ))}
      </div>
      <GuardFields draft={guard} />
      <FaultNote fault={fault} />
      <div className={`row ${css.actions}`}>
        {quota.limits === null ? null : (
          <Button
            variant="danger"
            disabledReason={guard.disabledReason}
            disabled={!isReady}
            onClick={() => void send(null)}
          >
            {t('quota.remove')}
          </Button>
        )}
        <Button
          type="submit"
          variant="primary"
          disabledReason={guard.disabledReason}
          disabled={!isReady || limits === null}
        >
          {t('quota.save')}
        </Button>
      </div>
    </Form>
  );
}

function eachLimit<T>(compute: (field: Limit) => T): Record<Limit, T> {
  return Object.fromEntries(FIELDS.map((field) => [field, compute(field)])) as Record<Limit, T>;
}

/** Parses the quota form. Returns null if no limit is set, which disables the Save button. */
function limitsOf(typed: Record<Limit, string>): QuotaLimits | null {
  const limits = eachLimit((field) => (/^\d{1,15}$/.test(typed[field]) ? Number(typed[field]) : null));
  return Object.values(limits).every((each) => each === null) ? null : limits;
}
