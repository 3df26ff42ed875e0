import { type Answers, answersTo, CONFIRMATIONS, type Confirmation, type JobView } from '@vivarium/contract';

/** Returns how to give a confirmation in a terminal; null if no flag gives it. */
export function adviceOf(confirmation: Confirmation): string | null {
  const { flag, advice } = CONFIRMATIONS[confirmation.code];
  return (
    advice?.(confirmation) ?? (flag ? `${confirmation.code}: if that is intended, add --${flag.name}.` : null)
  );
}

/**
 * Returns a line for each confirmation of a preview whose flag is missing, and the fields to send once none is.
 * @param flags the names of the flags that the command was given
 */
export function confirmByFlags(
  { confirmations = [] }: Pick<JobView, 'confirmations'>,
  flags: readonly string[],
): { missing: string[]; typedName?: string; guard: Omit<Answers, 'typedName' | 'ephemeralsToo'> } {
  const flagged = confirmations.filter(({ code }) => CONFIRMATIONS[code].flag);
  const isGiven = (code: Confirmation['code']): boolean =>
    flags.includes(CONFIRMATIONS[code].flag?.name ?? '');
  // A flag also counts for what the server finds only when the job starts.
  const given = (Object.keys(CONFIRMATIONS) as Confirmation['code'][]).filter(isGiven);
  // The command asks for the name itself, unless it has --write.
  const { typedName } = answersTo(confirmations);
  return {
    missing: flagged.flatMap((each) => (isGiven(each.code) ? [] : (adviceOf(each) ?? []))),
    ...(typedName !== undefined && { typedName }),
    guard: { ...answersTo([...given.map((code) => ({ code, names: [] })), ...flagged]), reviewed: true },
  };
}
