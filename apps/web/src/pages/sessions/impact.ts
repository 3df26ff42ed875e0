import type { BlastRadius } from '@vivarium/contract';
import { applicationText } from '../../shared/applications/application-text.ts';
import type { ApplicationTranslate } from '../../shared/applications/en.ts';
import { factValues } from '../../shared/applications/fact-values.ts';
import { roleText, type SessionRole } from '../../shared/applications/session-roles.ts';

/** Describes the effect of ending a session in its application's terms: "Broker 3 leaves the cluster…" */
export function impactOf(
  { role, name, application }: SessionRole,
  vanishing: BlastRadius['vanishing'],
  at: ApplicationTranslate,
): string {
  const { facts, certainty } = application;
  const who = roleText({ role, name, certainty: 'certain' }, at);
  // A running ClickHouse server holds one `is_active` node for each replicated table.
  const tables = vanishing.filter(({ path }) => path.endsWith('/is_active')).length;
  const text = applicationText(`impact.${role}`, at, { ...factValues(facts), who, name, n: tables });
  return certainty === 'certain' ? text : at('probableImpact', { text });
}
