import { Link } from '@tanstack/react-router';
import type { PlanRow, PlanValue } from '@vivarium/contract';
import { LockOpen, TriangleAlert } from 'lucide-react';
import { formatBytes, formatSpan } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { visible } from '../path.ts';
import { aclText } from '../perms.ts';
import { useTransferTexts } from '../transfer/en.ts';
import { here } from '../wire/address.ts';
import { type TranslateJob, useJobTexts } from './en.ts';
import css from './plan.module.css';
import { widens } from './plan-counts.ts';
import { aspectOf, type PlanLine, type Side } from './plan-lines.ts';
import { reasonText } from './reason-text.ts';
import { excerptOf } from './value-excerpt.ts';

const SIGNS: Readonly<Record<Side, string>> = { old: '−', new: '+', first: '+' };

export interface LineProps {
  readonly line: PlanLine;
  readonly overwrite: boolean;
}

/** Shows one line of a plan: a znode and its operation, or a value, an ACL, a warning or a reason below it. */
export function Line({ line, overwrite }: LineProps) {
  const t = useJobTexts();
  const { row } = line;
  const isKept = row.op === 'change' && !overwrite;
  const common = { className: css.line, 'data-line': line.type, 'data-path': row.path, 'data-kept': isKept };
  switch (line.type) {
    case 'head':
      return (
        <li {...common} data-op={row.op} data-what={row.what}>
          <Head row={row} isKept={isKept} />
        </li>
      );
    case 'reason':
      return (
        <li {...common}>
          <Reason row={row} />
        </li>
      );
    case 'warning': {
      const Icon = widens(line.warning) ? LockOpen : TriangleAlert;
      return (
        <li {...common} data-widens={widens(line.warning)}>
          <span className={css.flag}>
            <Icon size={13} strokeWidth={2} aria-hidden="true" /> {t(`flag.${line.warning}`)}
          </span>
        </li>
      );
    }
    default:
      return (
        <li {...common} data-side={line.side}>
          <span className={`label ${css.part}`}>{t(`row.${line.type}.${line.side}`)}</span>
          <span className={`mono ${css.value}`}>
            <span aria-hidden="true">{SIGNS[line.side]}</span>
            <span className={css.text}>
              {line.type === 'acl' ? (
                line.acl.map((entry) => visible(aclText([entry]))).join(', ')
              ) : (
                <Value value={line.value} other={line.other} />
              )}
            </span>
          </span>
        </li>
      );
  }
}

function Head({ row, isKept }: { readonly row: PlanRow; readonly isKept: boolean }) {
  const t = useJobTexts();
  const { op, path, what, detail } = row;
  const notes = isKept ? [t('why.change')] : notesOf(row, t);
  // A line of an import file that cannot be read has no path.
  const isUnnamed = path === '/' && detail?.startsWith('BAD_UPLOAD') === true;
  return (
    <>
      <span className={css.op}>{t(isKept ? 'op.keep' : what === 'failed' ? 'op.failed' : `op.${op}`)}</span>
      <span className={css.text}>
        {op === 'change' || op === 'delete' ? (
          <Link to="/c/$conn/tree" params={{ conn: here }} search={{ path }} className="mono">
            {visible(path)}
          </Link>
        ) : (
          <span className="mono">{isUnnamed ? null : visible(path)}</span>
        )}{' '}
        <span className={css.notes}>{notes.join(' · ')}</span>
      </span>
    </>
  );
}

function notesOf(row: PlanRow, t: TranslateJob): string[] {
  const { op, kind, ttlMs, counter, detail } = row;
  return [
    op === 'change' ? t(`row.${aspectOf(row)}`) : null,
    row.isMissingParent ? t('row.parent') : null,
    row.inheritsAcl ? t('row.inherits') : null,
    kind === 'container' ? t('row.container') : null,
    kind !== 'ephemeral'
      ? null
      : detail === undefined
        ? t('row.ephemeral')
        : t('why.owned', { owner: detail }),
    kind !== 'ttl' ? null : ttlMs === undefined ? 'TTL' : `TTL ${formatSpan(ttlMs)}`,
    counter === undefined ? null : t('row.counter', { n: counter }),
  ].filter((note) => note !== null);
}

function Reason({ row: { path, what = '', detail } }: { readonly row: PlanRow }) {
  const t = useJobTexts();
  const transfer = useTransferTexts();
  const reason = reasonText({ path, what, detail: detail ?? null }, t, transfer);
  return <span className={css.reason}>{reason ?? visible(detail ?? what)}</span>;
}

function Value({ value, other }: { readonly value: PlanValue; readonly other: PlanValue | null }) {
  const t = useJobTexts();
  const size = formatBytes(value.bytes, useTranslate());
  if (value.isMasked) return <em>{t('value.masked')}</em>;
  if (value.bytes === 0) return <em>{t('value.empty')}</em>;
  if (value.text === null) return <em>{t('value.binary', { size })}</em>;
  const { lead, marked, rest } = excerptOf(value, other);
  return (
    <>
      {lead}
      {marked === '' ? null : <mark>{marked}</mark>}
      {rest}
      {value.isCutBefore || value.isCutAfter ? <em> {t('value.cut', { size })}</em> : null}
    </>
  );
}
