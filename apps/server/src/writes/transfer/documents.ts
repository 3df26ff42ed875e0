import { ACTIVE_PROFILE_KEY, DEFAULT_PROFILE, PROFILE_CONDITION_KEY, SpringProfiles } from '@vivarium/config';
import { badUpload, type FaultError } from '../../base/faults.ts';
import type { Findings } from './parsed-node.ts';

/** Most profiles that an answer names. */
const OFFERED_MAX = 50;

/** A value of a YAML or properties document. */
export interface Setting {
  /** The key as Spring writes it, with dots between its parts. */
  readonly key: string;
  /** The znode that it becomes. */
  readonly path: string;
  readonly value: string;
  readonly line: number;
}

/**
 * Returns the settings to import from the documents of one file: those of one Spring profile if the file has
 * profiles, and without those that a later document overrides. Null stands for a document that does not apply.
 *
 * @param wanted the user's profile. Default: the one that Spring would use.
 * @throws BAD_UPLOAD if the user must choose a profile
 */
export function effectiveSettings<Each extends Setting>(
  documents: readonly (readonly Each[])[],
  wanted: string | undefined,
  into: Findings,
): (Each[] | null)[] {
  const profiles = new SpringProfiles(documents);
  const hasProfiles = profiles.offered.length > 0 && documents.length > 1;
  const applying = hasProfiles ? ofOneProfile(documents, profiles, wanted, into) : documents;
  const identityOf = hasProfiles ? springIdentity : ({ path }: Setting): string => path;
  const later = new Map<string, Setting>();
  const kept = applying.toReversed().map((settings) => {
    const own = settings?.filter((each) => {
      const winner = later.get(identityOf(each));
      if (winner !== undefined && !hasProfiles) into.found('LATER_DOCUMENT', winner.line, winner.key);
      return winner === undefined;
    });
    for (const each of own ?? []) later.set(identityOf(each), each);
    return own ?? null;
  });
  return kept.toReversed();
}

/** Spring reads `maxSize` and `max-size` as one key, and a later list replaces all items of an earlier one. */
function springIdentity({ key }: Setting): string {
  return key.replace(/\[\d+\].*/, '').replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

function ofOneProfile<Each extends Setting>(
  documents: readonly (readonly Each[])[],
  profiles: SpringProfiles,
  wanted: string | undefined,
  into: Findings,
): (Each[] | null)[] {
  const offered = profiles.offered.slice(0, OFFERED_MAX);
  const refusal = (kind: string): FaultError => badUpload(kind, { values: offered });
  const chosen = wanted ?? profiles.active;
  if (chosen === null) throw refusal('PROFILE');
  if (!profiles.has(chosen)) throw refusal('UNKNOWN_PROFILE');
  const indexes = new Set(profiles.documentsOf(chosen));
  if (indexes.size === 0) throw refusal('PROFILE');
  const choices = new Set([...offered, profiles.active ?? DEFAULT_PROFILE, chosen]);
  into.profile = { chosen, offered: [...choices] };
  into.found('PROFILE', 1, chosen);
  // The file's own choice of a profile would be false beside the settings of another one.
  const isSetting = ({ key }: Setting): boolean =>
    !PROFILE_CONDITION_KEY.test(key) && (chosen === profiles.active || !ACTIVE_PROFILE_KEY.test(key));
  return documents.map((settings, index) => (indexes.has(index) ? settings.filter(isSetting) : null));
}
