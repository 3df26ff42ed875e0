import type { Reason } from '@vivarium/timeline';
import type { InputMistake, ProblemKind, ReachStep, SettingsPlace } from '../connections/connection.ts';

/** The cause of a connection problem and its fix. Both are complete sentences. */
export interface Diagnosis {
  readonly cause: string;
  readonly fix: string;
}

export interface ProblemFacts {
  readonly server: string;
  /** The problem's `about`, or its `reason` in the reader's language if it has one. */
  readonly about: string;
  readonly asked: string;
  readonly place: SettingsPlace;
  readonly reason: Reason | undefined;
}

/** The wording of all connection problems in one language. A missing kind is a compile error. */
export type ProblemTexts = Readonly<Record<ProblemKind, (facts: ProblemFacts) => Diagnosis>>;

/** The wording of the mistakes that are found before connecting. */
export type MistakeTexts = Readonly<Record<InputMistake, (place: SettingsPlace) => string>>;

/** The names under which the user knows the settings of a connection. */
export type SettingNames = Readonly<
  Record<'ca' | 'certificate' | 'credentials' | 'servicePrincipal', Readonly<Record<SettingsPlace, string>>>
>;

export interface DiagnosisContext {
  readonly server: string;
  readonly place: SettingsPlace;
  /** Returns the text of a tunnel's or a jump host's reason in the reader's language. */
  readonly explain: (reason: Reason) => string;
}

/** Returns the sentences that the dashboard and all commands show for a problem. */
export function describeProblem(
  texts: ProblemTexts,
  { kind, about, asked = '', reason }: NonNullable<ReachStep['problem']>,
  { server, place, explain }: DiagnosisContext,
): Diagnosis {
  return texts[kind]({ server, about: (reason && explain(reason)) ?? about ?? '', asked, place, reason });
}

/** Returns when the client certificate expired, for display. Null if `about` is not a time. */
export function formatExpiry(about: string): string | null {
  const match = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d)/.exec(about);
  return match && `${match[1]} ${match[2]} UTC`;
}

/** The name by which a container reaches its host. */
export const CONTAINER_HOSTS = { docker: 'host.docker.internal', podman: 'host.containers.internal' };
export const DOCKER_ADD_HOST = 'docker run --add-host host.docker.internal:host-gateway';
