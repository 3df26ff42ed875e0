/** The parts of a command's output that differ between runs. */
const VARYING: readonly (readonly [RegExp, string])[] = [
  [/\b\d{8}T\d{6}Z-[0-9a-f]{6}\b/g, 'BACKUP'],
  [/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?Z?/g, 'TIME'],
  [/(?<=vivarium undo )\S+/g, 'UNDO'],
  // The test adds this flag, and the undo command repeats it.
  [/ --admin-port 0/g, ''],
  [/\b0x[0-9a-f]+\b/g, 'ZXID'],
  [/\b(?=[a-f]*\d)[0-9a-f]{8}\b|\b[a-f]{8}\b/g, 'ID'],
  // Any member can win the first election.
  [/(?<= {2})(leader|follower)(?= {2})/g, 'VOTER'],
  [/(?<=The leader is )\S+:\d+/g, 'MEMBER'],
  // Columns are as wide as the addresses and zxids in them.
  [/(?<=\S) {2,}/g, '  '],
];

const normalize = (output: string): string =>
  VARYING.reduce((now, [pattern, name]) => now.replace(pattern, name), `${output.trimEnd()}\n`);

/** Returns whether a command printed the output that the manual shows. There, a line with only `…` stands for any lines. */
export function isOutputShown(printed: string, shown: string): boolean {
  const parts = normalize(shown).split(/^…\n/m).map(RegExp.escape);
  return new RegExp(`^${parts.join('(?:.*\\n)*')}$`).test(normalize(printed));
}
