import type { Catalogue, Fill } from '../message.ts';

/** English words of the Failover page's History, which `vivarium status --watch` prints too. */
export const enHistoryMessages = {
  'column.downtime': 'Write downtime',
  'downtime.ongoing': 'ongoing',
  'downtime.unmeasured': 'not measured',
  missed: ({ leader }) => `Not observed: ${leader} became leader`,
  'unobserved.lasts': 'The ensemble is not being monitored',
  'unobserved.leader': 'The leader is not responding',
  outAtStart: ({ name }) => `${name} was already unavailable`,
  'absence.atLeast': ({ took }) => `back after at least ${took}`,
  absence: ({ took }) => `back after ${took}`,
  removed: 'Removed',
} satisfies Catalogue;

export type HistoryTranslate = (key: keyof typeof enHistoryMessages, fill?: Fill) => string;
