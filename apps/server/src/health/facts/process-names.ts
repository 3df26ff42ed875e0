import type { LocalText } from '@vivarium/contract';
import type { Collector } from '../engine/collector.ts';
import { applications } from './applications.ts';

/** Returns the process that holds or held a session, such as "Kafka broker 3"; null if it is not known. */
export type ProcessOf = (alias: string) => LocalText | null;

/** Names are looked up when a finding is worded, so that a new mask applies at once. */
export const processNames: Collector<ProcessOf> = {
  name: 'process-names',
  cost: 'reads',
  open({ applications: registry }, follow) {
    // The registry learns the sessions of processes when it lists the applications.
    follow(applications);
    let labels: Readonly<Record<string, LocalText>> = {};
    const value: ProcessOf = (alias) => {
      const client = registry.clientOf(alias);
      if (client === null) return null;
      if (!(client.role in labels)) labels = registry.listed.roles ?? labels;
      const { en = client.role, zh = client.role } = labels[client.role] ?? {};
      return { en: `${en} ${client.name}`.trim(), zh: `${zh} ${client.name}`.trim() };
    };
    return { everyMs: 600_000, read: () => ({ value }) };
  },
};
