/** Removes the sentences of an application's summary that the title of one of its problems already says. */
export function withoutRepeats(summary: string, titles: readonly string[]): string {
  const said = titles.map((title) => title.toLowerCase());
  const isRepeated = (sentence: string): boolean => {
    const words = sentence.toLowerCase().replace(/[.。]\s*$/, '');
    return said.some(
      (title) => title === words || title.endsWith(`: ${words}`) || title.endsWith(`：${words}`),
    );
  };
  return summary
    .split(/(?<=\. |。)/)
    .filter((sentence) => !isRepeated(sentence))
    .join('')
    .trim();
}
