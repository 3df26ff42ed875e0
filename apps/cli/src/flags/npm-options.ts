/**
 * Returns a hint about options that npm consumed instead of passing them on; null if there are none. Without `--`,
 * `npm start --port=8080` only sets npm_config_port.
 *
 * @param names the options of the command
 */
export function consumedByNpm(
  names: readonly string[],
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): string | null {
  const script = env.npm_lifecycle_event;
  if (script === undefined) return null;
  const consumed = names.flatMap((name) => {
    const value = env[`npm_config_${name.replaceAll('-', '_')}`];
    // Users set these two for npm itself.
    if (value === undefined || name === 'offline' || name === 'link') return [];
    // npm sets the variable to "" for `--no-demo`, and to "true" for `--port 8080`, which it parses as a flag.
    if (value === '') return [`--no-${name}`];
    return [value === 'true' ? `--${name}` : `--${name}=${value}`];
  });
  if (consumed.length === 0) return null;
  const command = script === 'start' ? 'npm start' : `npm run ${script}`;
  // For `--port 8080`, npm consumes `--port` and leaves 8080 in `args`. If npm consumed several options, we cannot
  // match the values to their options, so the hint shows a placeholder.
  const meant = args.length > 0 && consumed.length > 1 ? ['[options]'] : [...consumed, ...args];
  return (
    `npm consumed ${consumed.join(' ')}. Put "--" before Vivarium's options: ` +
    `${command} -- ${meant.join(' ')}`
  );
}
