import type { HealthView, UncheckedRule } from '@vivarium/contract';
import { Check, CircleHelp, Hourglass } from 'lucide-react';
import { Copyable, useShortText } from '../../shared/health/finding-parts.tsx';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { FoldedPane } from '../../shared/ui/folded-pane.tsx';
import { VisibilityLink } from '../../shared/ui/visibility-link.tsx';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';
import { groupUnchecked } from './unchecked-groups.ts';

/** The sources that read within a budget, and so may cover only a part. */
const BUDGETED = [
  'tree',
  'applications',
  'recipe-search',
  'tree-trends',
  'owners',
  'comparison of members',
  'server logs',
] as const;

/** Lists the checks that could not run, with their reasons. Settings has the remedies. */
export function UncheckedPane({ rules }: { readonly rules: readonly UncheckedRule[] }) {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const local = useShortText();
  if (rules.length === 0) return null;
  const link = rules.some(({ setting }) => setting !== null) && <VisibilityLink />;
  return (
    <FoldedPane title={tHealth('unchecked')} caption={rules.length} end={link}>
      {groupUnchecked(rules).map(({ rules: group, reasons, isOnSettings, blocked }) => (
        <div key={group[0]?.rule} className={css.group}>
          <div className={css.reason}>
            {blocked
              ? local(blocked.reason)
              : isOnSettings
                ? tHealth('unchecked.onSettings')
                : reasons.map(local).join(t('between.sentences'))}
          </div>
          {blocked?.setting ? <Copyable text={blocked.setting} /> : null}
          <ul className={`${css.checks} ${css.columns}`}>
            {group.map(({ rule, title }) => (
              <li key={rule}>
                <CircleHelp size={13} />
                <span>{local(title)}</span>
              </li>
            ))}
          </ul>
          {isOnSettings && (!blocked || reasons.length > 1) ? (
            <details>
              <summary>{tHealth('unchecked.reasons')}</summary>
              {reasons.map((reason) => (
                <p key={reason.en}>{local(reason)}</p>
              ))}
            </details>
          ) : null}
        </div>
      ))}
    </FoldedPane>
  );
}

/** Lists the checks that wait for their first facts, or for a suspected problem to last. */
export function PendingPane({ rules }: { readonly rules: readonly UncheckedRule[] }) {
  const t = useHealthTexts();
  const local = useShortText();
  if (rules.length === 0) return null;
  return (
    <FoldedPane title={t('pending')} caption={rules.length}>
      <ul className={`${css.group} ${css.checks}`}>
        {rules.map(({ rule, title, reason }) => (
          <li key={rule}>
            <Hourglass size={13} />
            <span>{local(title)}</span>
            <small>{local(reason)}</small>
          </li>
        ))}
      </ul>
    </FoldedPane>
  );
}

export function PassedPane({ passed }: Pick<HealthView, 'passed'>) {
  const t = useHealthTexts();
  const local = useShortText();
  return (
    <FoldedPane title={t('passed')} caption={passed.length}>
      {passed.length === 0 ? (
        <p className="note">{t('passed.none')}</p>
      ) : (
        <ul className={`${css.group} ${css.checks} ${css.columns} ${css.passed}`}>
          {passed.map(({ rule, title, summary }) => (
            <li key={rule}>
              <Check size={13} />
              <span>{local(title)}</span>
              {summary === null ? null : <span className={`mono ${css.figure}`}>{local(summary)}</span>}
            </li>
          ))}
        </ul>
      )}
      <div className={css.group}>
        <p>{t('script')}</p>
        <Copyable text="vivarium doctor --connect HOST:2181 --json" />
      </div>
    </FoldedPane>
  );
}

/** Says when each source with a budget was read, and how much of it. */
export function CoveragePane({ coverage }: Pick<HealthView, 'coverage'>) {
  const t = useHealthTexts();
  const local = useShortText();
  const sources = BUDGETED.flatMap((source) => {
    const { readAtMs, text } = coverage.find((each) => each.source === source) ?? {};
    return readAtMs && text ? { source, readAtMs, text } : [];
  });
  if (sources.length === 0) return null;
  return (
    <FoldedPane title={t('coverage')}>
      <ul className={`${css.group} ${css.checks}`}>
        {sources.map(({ source, readAtMs, text }) => (
          <li key={source}>
            <span>{t(`coverage.${source}`)}</span>
            <span className={css.figure}>{t('coverage.read', { time: formatTime(readAtMs) })}</span>
            <small>{local(text)}</small>
          </li>
        ))}
      </ul>
    </FoldedPane>
  );
}
