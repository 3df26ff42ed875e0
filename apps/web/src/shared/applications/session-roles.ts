import type {
  ApplicationClient,
  EndedSession,
  RecognisedApplication,
  RecognisedApplications,
} from '@vivarium/contract';
import { useMemo } from 'react';
import { visible } from '../path.ts';
import { applicationText } from './application-text.ts';
import { type ApplicationTranslate, useApplicationTexts } from './en.ts';
import { useApplications } from './use-applications.ts';

/** Role of a session in a product that was recognised from its znodes, such as a broker in Kafka. */
export interface SessionRole {
  /** For example "broker 3", or "probably broker 3" if the product (here Kafka) was not recognised with certainty. */
  readonly text: string;
  readonly role: ApplicationClient['role'];
  readonly name: string;
  readonly application: Pick<RecognisedApplication, 'root' | 'certainty' | 'facts'>;
}

/**
 * Returns each session's role in a recognised product such as Kafka, keyed by session alias. Other sessions have no
 * entry. `isLive` refetches the roles every 10 s. Set it only once per page, because each caller has its own timer.
 */
export function useSessionRoles({ isLive = false, isEnabled = true } = {}): ReadonlyMap<string, SessionRole> {
  const at = useApplicationTexts();
  const data = useApplications(isLive, isEnabled);
  return useMemo(() => rolesIn(data, at), [data, at]);
}

/**
 * Returns one role per session. If a session has several, a certain role wins over a guess; otherwise the first wins.
 */
export function rolesIn(
  list: RecognisedApplications | undefined,
  at: ApplicationTranslate,
): ReadonlyMap<string, SessionRole> {
  const roles = new Map<string, SessionRole>();
  const applications = list?.applications ?? [];
  for (const wanted of ['certain', 'probable'])
    for (const { certainty, clients, root, facts } of applications.filter(
      (each) => each.certainty === wanted,
    ))
      for (const { session, role, name } of clients) {
        if (roles.has(session)) continue;
        const text = roleText({ role, name, certainty }, at);
        roles.set(session, { text, role, name, application: { root, certainty, facts } });
      }
  return roles;
}

/** Returns the text for a client's role, such as "broker 3". */
export function roleText(
  { role, name, certainty }: NonNullable<EndedSession['client']>,
  at: ApplicationTranslate,
): string {
  const text = applicationText(`role.${role}`, at, { name: visible(name) }).trim();
  return certainty === 'certain' ? text : at('probably', { role: text });
}
