import type { AccessPage } from '@vivarium/contract';
import { en as actionKeys, useActionTexts } from '../../shared/actions/en.ts';
import { Outcome } from '../../shared/activity/feed/audit/change-parts.tsx';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { en as jobKeys, useJobTexts } from '../../shared/jobs/en.ts';
import { displayPath, escapeInvisible } from '../../shared/path.ts';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import css from './access.module.css';
import { useAccessTexts } from './en.ts';

/** Shows a user's name, id and groups, as needed to write access rules in the configuration file. */
export function UserIdentity({ who }: Pick<AccessPage, 'who'>) {
  const t = useAccessTexts();
  if (who === null) return null;
  return (
    <Pane title={t('you')}>
      <div className={css.who}>
        <strong>{who.name}</strong>
        <span className="mono">{who.id}</span>
        <Facts>
          <Fact name={t('groups')}>
            {who.groups.length === 0
              ? t(who.areGroupsOmitted ? 'groups.omitted' : 'none')
              : who.groups.join(', ')}
          </Fact>
          {who.unusedGroups.length === 0 ? null : (
            <Fact name={t('unused')}>
              <span title={t('unused.note')}>{who.unusedGroups.join(', ')}</span>
            </Fact>
          )}
        </Facts>
      </div>
    </Pane>
  );
}

export function AccessRules({ lines }: Pick<AccessPage, 'lines'>) {
  const t = useAccessTexts();
  return (
    <Pane title={t('lines')} caption={t('lines.caption')}>
      <Table
        label={t('lines')}
        rows={lines}
        empty={t('noLines')}
        columns={[
          { head: t('column.line'), cell: ({ line }) => line, variant: 'mono' },
          {
            head: t('column.rule'),
            variant: 'mono',
            fit: 'wrap',
            cell: ({ role, to, on, below, writesNowhere }) => (
              <>
                <p>
                  <strong>{role}</strong> {t('to')} {to.join(', ')}
                </p>
                <p>
                  {t('on')} {on.join(', ')}
                </p>
                {writesNowhere
                  ? t('nowhere')
                  : below.length > 0 && t('below', { paths: below.map(escapeInvisible).join(', ') })}
              </>
            ),
          },
        ]}
      />
    </Pane>
  );
}

export function LastActions({ actions }: Pick<AccessPage, 'actions'>) {
  const t = useAccessTexts();
  const tCommon = useTranslate();
  const tAction = useActionTexts();
  const tJob = useJobTexts();
  const sentenceOf = (op: string, path: string | null): string => {
    const target = path === null ? '…' : displayPath(path);
    const kind = `kind.${op}`;
    if (!Object.hasOwn(actionKeys, op) && Object.hasOwn(jobKeys, kind))
      return tJob(kind as keyof typeof jobKeys, { path: target, target: '…', query: '…' });
    const key = Object.hasOwn(actionKeys, op) ? (op as keyof typeof actionKeys) : 'unknown';
    return tAction(key, { op }).replace('\0', () => target);
  };
  return (
    <Pane title={t('actions')}>
      <Table
        label={t('actions')}
        rows={actions}
        rowKey={({ seq }) => seq}
        isStacked
        columns={[
          { head: t('column.time'), value: ({ at }) => formatTimestamp(Date.parse(at)), variant: 'mono' },
          {
            head: t('column.action'),
            value: ({ op, path }) => sentenceOf(op, path),
            fit: 'wrap',
            cell: (record) => (
              <>
                {sentenceOf(record.op, record.path)}
                {record.outcome === 'ok' || record.outcome === null ? null : (
                  <>
                    {' '}
                    <Outcome record={record} />
                  </>
                )}
              </>
            ),
          },
          { head: t('column.reason'), cell: ({ reason }) => reason, fit: 'wrap' },
          { head: t('ensemble'), value: ({ connection }) => connection || tCommon('nav.access') },
        ]}
      />
    </Pane>
  );
}
