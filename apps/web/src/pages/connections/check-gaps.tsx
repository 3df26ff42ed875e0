import { useQuery } from '@tanstack/react-query';
import { healthQuery } from '../../shared/api/health.ts';
import { EditConnectionLink } from '../../shared/connection/edit-link.tsx';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { useCurrentSavedConnection } from '../../shared/connection/use-saved.ts';
import { Copyable, useShortText } from '../../shared/health/finding-parts.tsx';
import type { VisibilityGap } from './gap.ts';

const LOG_FLAG = '--server-log ';
/** Matches the remedies that have a row of their own: the list of allowed commands, and the tap. */
const HAS_OWN_ROW = /^(4lw\.commands\.whitelist=|<four_letter_word_allow_list>|--tap$)/;

/** Returns a gap for each further setting that would allow checks of Health. */
export function useCheckGaps(): VisibilityGap[] {
  const local = useShortText();
  const rules = useQuery(healthQuery).data?.unchecked ?? [];
  const lines = new Set(rules.flatMap(({ setting }) => setting?.split('\n') ?? []));
  return [...lines]
    .filter((line) => !HAS_OWN_ROW.test(line))
    .map((line) => ({
      kind: 'checks',
      key: line,
      detail: rules
        .filter(({ setting }) => setting?.split('\n').includes(line))
        .map(({ rule, title }) => <p key={rule}>{local(title)}</p>),
      change: <Setting line={line} />,
    }));
}

/** Shows a line for zoo.cfg or a flag. A saved connection ignores the flag for logs, and has a field instead. */
function Setting({ line }: { readonly line: string }) {
  const t = useConnectionTexts();
  const saved = useCurrentSavedConnection();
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
