import type { ApplicationKind, ClientRole, RecognisedFacts } from '@vivarium/contract';
import type { Fill } from '../i18n/message.ts';
import type { ApplicationTranslate } from './en.ts';
import { factValues } from './fact-values.ts';

type Key = `${'kind' | 'state'}.${ApplicationKind}` | `${'role' | 'impact'}.${ClientRole}`;

/**
 * Returns a text of an application or of a role. Their ids are plain strings on the wire; the server's
 * `page-texts.test.ts` checks that every id of a recogniser has its texts.
 */
export function applicationText(key: Key, at: ApplicationTranslate, fill?: Fill): string {
  return at(key as Parameters<ApplicationTranslate>[0], fill);
}

/** Describes the state of an application, such as Kafka, in one sentence. It also says what could not be read. */
export function applicationSentence(facts: RecognisedFacts, at: ApplicationTranslate): string {
  return applicationText(`state.${facts.kind}`, at, factValues(facts));
}
