import type { DeclaredEnsemble, DeclaredTeam } from '@vivarium/config';
import { disabledAlerts, ensembleNames } from '../health/rule-settings.ts';

/** Returns the lines with which `vivarium check` lists the alerts that are off for an ensemble. */
export function alertLines({ alerts }: DeclaredTeam, { name, tag, watch }: DeclaredEnsemble): string[] {
  const disabled = disabledAlerts(alerts, ensembleNames(name, tag));
  const lines = disabled.length === 0 ? [] : [`  Alert rules that are off: ${disabled.join(', ')}`];
  if (watch.backgroundReads === false)
    lines.push(
      '  Background reads are off, so problems in the tree send alerts only while the dashboard is open.',
    );
  return lines;
}
