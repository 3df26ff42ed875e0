type LineTest = (line: string) => boolean;

/** One `| grep [-iEv] PATTERN`. The pattern may be quoted. */
const STAGE = /\s*\|\s*(e?)grep((?:\s+-[iEv]+)*)\s+(?:'([^']*)'|"([^"]*)"|([^\s|'"-][^\s|]*))/gy;

/** Returns a test for the lines that pass a pipeline of `| grep` stages; null if it has anything else. */
export function grepFilterOf(pipeline: string): LineTest | null {
  const stages = [...pipeline.matchAll(STAGE)];
  if (stages.map(([text]) => text).join('') !== pipeline) return null;
  const tests: LineTest[] = [];
  for (const [, egrep, flags = '', single, double, bare] of stages) {
    const pattern = compile(single ?? double ?? bare ?? '', egrep === 'e' ? `${flags}E` : flags);
    if (pattern === null) return null;
    tests.push((line) => pattern.test(line) !== flags.includes('v'));
  }
  return (line) => tests.every((test) => test(line));
}

function compile(pattern: string, flags: string): RegExp | null {
  // JavaScript would read a POSIX class such as [[:digit:]] as a set of letters.
  if (/\[:\w+:\]/.test(pattern)) return null;
  // Without -E, these characters are operators only after a backslash.
  const source = flags.includes('E')
    ? pattern
    : pattern.replace(/(\\?)([|+?(){}])/g, (_, slash, char) => (slash === '' ? `\\${char}` : char));
  try {
    return new RegExp(source, flags.includes('i') ? 'i' : '');
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}
