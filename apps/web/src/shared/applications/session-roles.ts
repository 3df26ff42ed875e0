import type { ApplicationClient, EndedSession, RecognisedApplications } from '@vivarium/contract';
import { useMemo } from 'react';
import { type Translate, type UiLanguage, useLanguage, useTranslate } from '../i18n/language.ts';
import { escapeInvisible } from '../path.ts';
import { useApplications, useRoleNames } from './use-applications.ts';

/** Role of a session in a product that was recognised from its znodes, such as a broker in Kafka. */
export interface ProductSessionRole {
  /** For example "broker 3", or "probably broker 3" if the product (here Kafka) was not recognised with certainty. */
  readonly text: string;
  readonly role: ApplicationClient['role'];
  /** The effect of ending the session, as sentences. */
  readonly impact: string;
}

/** The words that name a role in the page's language. */
export interface RoleLabels {
  /** Undefined until the server has sent them. */
  readonly roles: RecognisedApplications['roles'] | undefined;
  readonly language: UiLanguage;
  readonly t: Translate;
}

export function useRoleLabels(): RoleLabels {
  return { roles: useRoleNames(), language: useLanguage(), t: useTranslate() };
}

/**
 * Returns each session's role in a recognised product such as Kafka, keyed by session alias. Other sessions have no
 * entry. `isLive` refetches the roles every 10 s. Set it only once per page, because each caller has its own timer.
 */
export function useSessionRoles({
  isLive = false,
  isEnabled = true,
} = {}): ReadonlyMap<string, ProductSessionRole> {
  const t = useTranslate();
  const language = useLanguage();
  const data = useApplications(isLive, isEnabled);
  return useMemo(() => rolesIn(data, language, t), [data, language, t]);
}

/**
 * Returns one role per session. If a session has several, a certain role wins over a guess; otherwise the first wins.
 */
export function rolesIn(
  list: RecognisedApplications | undefined,
  language: UiLanguage,
  t: Translate,
): ReadonlyMap<string, ProductSessionRole> {
  const roles = new Map<string, ProductSessionRole>();
  const applications = list?.applications ?? [];
  for (const wanted of ['certain', 'probable'])
    for (const { certainty, clients } of applications.filter((each) => each.certainty === wanted))
      for (const { session, role, name, impact } of clients) {
        if (roles.has(session)) continue;
        const text = roleText({ role, name, certainty }, { roles: list?.roles, language, t });
        const effect = escapeInvisible(impact[language]);
        roles.set(session, {
          text,
          role,
          impact: certainty === 'certain' ? effect : t('probably.impact', { text: effect }),
        });
      }
  return roles;
}

/** Returns the text for a client's role, such as "broker 3". A role without words is named by its id. */
export function roleText(
  { role, name, certainty }: NonNullable<EndedSession['client']>,
  { roles, language, t }: RoleLabels,
): string {
  const text = `${roles?.[role]?.[language] ?? role} ${escapeInvisible(name)}`.trim();
  return certainty === 'certain' ? text : t('probably.role', { role: text });
}
