import { useQuery } from '@tanstack/react-query';
import type { HealthView } from '@vivarium/contract';
import { healthQuery } from '../../shared/api/health.ts';
import { EditConnectionLink } from '../../shared/connection/edit-link.tsx';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { useCurrentSavedConnection } from '../../shared/connection/use-saved.ts';
import { Copyable, useShortText } from '../../shared/health/finding-parts.tsx';
import { groupUnchecked } from '../../shared/health/unchecked-groups.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import type { VisibilityGap } from './gap.ts';

const LOG_FLAG = '--server-log ';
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

/** Returns a gap for each thing that checks of Health lack, and one that says how much the others have read. */
export function useCheckGaps(): VisibilityGap[] {
  const t = useConnectionTexts();
  const local = useShortText();
  const { unchecked = [], coverage = [] } = useQuery(healthQuery).data ?? {};
  const gaps = groupUnchecked(unchecked.filter(({ isPending }) => !isPending)).map(
    ({ key, rules, reasons, setting, isBlocked }): VisibilityGap => ({
      kind: 'checks',
      key,
      detail: (
        <details>
          <summary>{t('sight.checks.count', { n: rules.length })}</summary>
          {rules.map(({ rule, title }) => (
            <p key={rule}>{local(title)}</p>
          ))}
        </details>
      ),
      change: (
        <>
          {reasons.map((reason) => (
            <p key={reason.en}>{local(reason)}</p>
          ))}
          {/* The allowed commands and the tap have rows of their own. */}
          {setting === null || isBlocked || setting === '--tap' ? null : <Setting line={setting} />}
        </>
      ),
    }),
  );
  return [...gaps, ...useCoverageGaps(coverage)];
}

function useCoverageGaps(coverage: HealthView['coverage']): VisibilityGap[] {
  const t = useConnectionTexts();
  const local = useShortText();
  const lines = BUDGETED.flatMap((source) => {
    const { readAtMs, text } = coverage.find((each) => each.source === source) ?? {};
    if (!readAtMs || !text) return [];
    return (
      <p key={source}>
        <strong>{t(`coverage.${source}`)}</strong> · {local(text)}{' '}
        <span className="soft">{t('coverage.read', { time: formatTime(readAtMs) })}</span>
      </p>
    );
  });
  return lines.length === 0 ? [] : [{ kind: 'coverage', detail: t('sight.coverage.which'), change: lines }];
}

/** Shows a line for zoo.cfg or a flag. Instead of the flag for logs, a file has a key and a saved connection has a field. */
function Setting({ line }: { readonly line: string }) {
  const t = useConnectionTexts();
  const saved = useCurrentSavedConnection();
  const isInFile = useStream(({ ensemble }) => ensemble?.configuredIn === 'file');
  if (!saved && isInFile && line.startsWith(LOG_FLAG))
    return (
      <>
        <p>{t('sight.checks.key')}</p>
        <Copyable text={`watch: { serverLog: ["${line.slice(LOG_FLAG.length)}"] }`} />
      </>
    );
  if (saved && line.startsWith(LOG_FLAG))
    return (
      <>
        <p>{t('sight.checks.logField')}</p>
        {line.includes('=') ? <Copyable text={line.slice(LOG_FLAG.length)} /> : null}
        <p>
          <EditConnectionLink />
        </p>
      </>
    );
  return (
    <>
      <p>{t(line.startsWith('--') ? 'sight.checks.flag' : 'sight.checks.line')}</p>
      <Copyable text={line} />
    </>
  );
}
