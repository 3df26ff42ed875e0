import type { BlastRadius } from '@vivarium/contract';
import type { ApplicationTranslate } from '../../shared/applications/en.ts';
import { roleText, type SessionRole } from '../../shared/applications/session-roles.ts';
import type { SessionTranslate } from './en.ts';

/** Describes the effect of ending a session in its application's terms: "Broker 3 leaves the cluster…" */
export function impactOf(
  { role, name, application }: SessionRole,
  vanishing: BlastRadius['vanishing'],
  st: SessionTranslate,
  at: ApplicationTranslate,
): string {
  const { facts, certainty } = application;
  const who = roleText({ role, name, certainty: 'certain' }, at);
  // A running ClickHouse server holds one `is_active` node for each replicated table.
  const tables = vanishing.filter(({ path }) => path.endsWith('/is_active')).length;
  const isPulsar = role === 'broker' && facts.kind === 'pulsar';
  const text = [st(isPulsar ? 'impact.pulsar' : `impact.${role}`, { who, n: tables })];
  if (facts.kind === 'kafka' && facts.controller.is === 'held' && facts.controller.by === name)
    text.push(st('impact.controller'));
  const isAlone =
    (role === 'master' && facts.kind === 'hbase' && facts.standbys === 0) ||
    (role === 'jobManager' && facts.kind === 'flink' && facts.jobManagers === 1);
  if (isAlone) text.push(st('impact.noStandby'));
  else if (role === 'master' || role === 'jobManager') text.push(st('impact.standbyLeads'));
  return certainty === 'certain' ? text.join('') : st('impact.guess', { text: text.join('') });
}
