/** Part of a printed line: text, or a path that the web page shows as a link. */
export type Part = string | { readonly text: string; readonly path: string };

/** One printed line, without a line break. */
export interface Line {
  readonly stream: 'out' | 'err';
  readonly parts: readonly Part[];
}

export const linkTo = (path: string, text = path): Part => ({ text, path });

export function lineText({ parts }: Line): string {
  return parts.map((part) => (typeof part === 'string' ? part : part.text)).join('');
}
