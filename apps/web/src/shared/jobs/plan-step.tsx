import type { AclView, PlanRow, PlanValue } from '@vivarium/contract';
import { type ReactNode, useMemo } from 'react';
import { formatBytes, formatSpan } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { displayPath, escapeInvisible } from '../path.ts';
import { aclText } from '../perms.ts';
import { useSessionId } from '../stores/session-ids.ts';
import { useTransferTexts } from '../transfer/en.ts';
import { ZnodeLink } from '../ui/links/znode-link.tsx';
import { StatusIcon } from '../ui/notes/status.tsx';
import { ZnodeName } from '../ui/text/name.tsx';
import { excerptOf, textsOf } from './changed-lines.ts';
import { type TranslateJob, useJobTexts } from './en.ts';
import css from './plan.module.css';
import { widens } from './plan-counts.ts';
import { PlanDiff } from './plan-diff.tsx';
import { reasonText } from './reason-text.ts';

interface StepProps {
  readonly row: PlanRow;
  /** The path to which that of the row is relative. */
  readonly top: string | undefined;
  readonly isSkipped: boolean;
}

/** Shows the znode of a plan's row with its warnings and, beside it, its values, its ACLs or why it is left out. */
export function Step({ row, top, isSkipped }: StepProps) {
  const t = useJobTexts();
  const idOf = useSessionId();
  const { op, path, detail, acl, warnings } = row;
  const texts = useMemo(() => textsOf(row), [row]);
  const data = texts === null ? row.data : undefined;
  const lead = top !== undefined && path.startsWith(`${top}/`) ? `${top}/` : '';
  const name = (
    <>
      {lead === '' ? null : <span className="unseen">{escapeInvisible(lead)}</span>}
      <ZnodeName of={path.slice(lead.length)} />
    </>
  );
  // A line of an import file that cannot be read has no path.
  const isUnnamed = path === '/' && detail?.startsWith('BAD_UPLOAD') === true;
  const hasData = data !== undefined && (op !== 'create' || data.after.bytes > 0 || data.after.isMasked);
  // `first` is the content of a znode that is created, or whose old content is unknown.
  const line = (type: 'data' | 'acl', side: 'old' | 'new' | 'first', content: ReactNode) => (
    <div className={css.line} data-line={type} data-side={side} data-path={path}>
      <span className={type === 'acl' ? 'label' : 'unseen'}>{t(`row.${type}.${side}`)}</span>
      {side === 'first' ? null : (
        <span className="mono" aria-hidden="true">
          {side === 'old' ? '−' : '+'}
        </span>
      )}
      <span className="mono">{content}</span>
    </div>
  );
  return (
    <div className={css.sides}>
      <div>
        <div data-op={op} data-path={path}>
          <span className="mono">
            {op === 'change' || op === 'delete' ? (
              <ZnodeLink path={path} aria-label={displayPath(path)}>
                {name}
              </ZnodeLink>
            ) : isUnnamed ? null : (
              name
            )}
          </span>{' '}
          <span className="soft">{isSkipped ? t('why.change') : notesOf(row, t, idOf).join(' · ')}</span>
        </div>
        {warnings.map((warning) => (
          <div key={warning} className={css.flag} data-widens={widens(warning)}>
            <StatusIcon level={widens(warning) ? 'now' : 'soon'} /> {t(`flag.${warning}`)}
          </div>
        ))}
      </div>
      <div>
        {op === 'none' ? <Reason row={row} /> : null}
        {texts && <PlanDiff {...texts} isWhole={row.whole !== undefined} />}
        {data?.before && line('data', 'old', <Value value={data.before} />)}
        {hasData && line('data', data.before ? 'new' : 'first', <Value value={data.after} />)}
        {acl?.before && line('acl', 'old', listed(acl.before))}
        {acl && !isPlainlyOpen(row) && line('acl', acl.before ? 'new' : 'first', listed(acl.after))}
      </div>
    </div>
  );
}

/** Whether a row creates a znode with the default ACL and has no warning. The plan names that ACL only once. */
export function isPlainlyOpen({ op, acl, warnings }: PlanRow): boolean {
  return op === 'create' && warnings.length === 0 && listed(acl?.after ?? []) === 'world:anyone:cdrwa';
}

const listed = (acl: readonly AclView[]): string =>
  acl.map((entry) => escapeInvisible(aclText([entry]))).join(', ');

function notesOf(row: PlanRow, t: TranslateJob, idOf: (alias: string) => string): string[] {
  const { kind, ttlMs, counter, detail } = row;
  return [
    row.isMissingParent ? t('row.parent') : null,
    row.data?.after.hasByteOrderMark ? t('row.byteOrderMark') : null,
    row.data?.after.lineBreak === undefined ? null : t('row.lineBreak'),
    row.inheritsAcl ? t('row.inherits') : null,
    kind === 'container' ? t('row.container') : null,
    kind !== 'ephemeral'
      ? null
      : detail === undefined
        ? t('row.ephemeral')
        : t('why.owned', { owner: idOf(detail) }),
    kind !== 'ttl' ? null : ttlMs === undefined ? 'TTL' : `TTL ${formatSpan(ttlMs)}`,
    counter === undefined ? null : t('row.counter', { n: counter }),
  ].filter((note) => note !== null);
}

function Reason({ row: { path, what = '', detail } }: { readonly row: PlanRow }) {
  const t = useJobTexts();
  const transfer = useTransferTexts();
  const reason = reasonText({ path, what, detail: detail ?? null }, t, transfer, useSessionId());
  return <div className="soft">{reason ?? escapeInvisible(detail ?? what)}</div>;
}

function Value({ value }: { readonly value: PlanValue }) {
  const t = useJobTexts();
  const size = formatBytes(value.bytes, useTranslate());
  if (value.isMasked) return <span className="label">{t('value.masked')}</span>;
  if (value.bytes === 0)
    return <span className="label">{t(value.isNull ? 'value.null' : 'value.empty')}</span>;
  if (value.text === null) return <span className="label">{t('value.binary', { size })}</span>;
  const text = excerptOf(value) ?? '';
  const [first = ''] = /^.{0,120}/u.exec(text) ?? [];
  const { lineBreak = '' } = value;
  if (first + lineBreak === value.text)
    return escapeInvisible(first) + JSON.stringify(lineBreak).slice(1, -1);
  return (
    <details>
      <summary>
        {escapeInvisible(first)} <span className="label">{t('value.cut', { size })}</span>
      </summary>
      {text
        .slice(first.length)
        .replace(/^\r?\n/, '')
        .split(/\r?\n/)
        .map(escapeInvisible)
        .join('\n')}
    </details>
  );
}
