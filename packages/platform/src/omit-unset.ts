/**
 * Builds an object whose optional properties are absent if they are null or undefined. Unlike a conditional spread, it
 * lets the compiler check the keys. Use it where callers can tell an absent property from an undefined one.
 */
export function omitUnset<T extends object>(
  values: NoInfer<{
    readonly [Key in keyof T]: undefined extends T[Key] ? T[Key] | null | undefined : T[Key];
  }>,
): T {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value != null)) as T;
}
