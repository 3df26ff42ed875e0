import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { freshDirectory } from './work-directory.ts';

/** Most JVMs of the tests live for seconds, so the optimizing compiler and parallel collection only cost CPU time. */
const FLAGS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

/**
 * Adds the flags to every `java` and `javac` that this process and its children find on the PATH. JAVA_TOOL_OPTIONS
 * would not do: it adds a line to the output that tests compare, and many tests set it themselves.
 */
export function useQuickJava(): void {
  const path = (process.env.PATH ?? '').split(delimiter);
  const wrappers = freshDirectory('quick-java');
  const programs = { java: FLAGS, javac: FLAGS.map((flag) => `-J${flag}`) };
  for (const [name, flags] of Object.entries(programs)) {
    const program = path.map((folder) => join(folder, name)).find((file) => existsSync(file));
    if (program === undefined) continue;
    const script = `#!/bin/sh\nexec '${program}' ${flags.join(' ')} "$@"\n`;
    writeFileSync(join(wrappers, name), script, { mode: 0o755 });
  }
  process.env.PATH = [wrappers, ...path].join(delimiter);
}
