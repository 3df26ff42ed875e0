type LineEnd = 'CRLF' | 'LF';

export interface ComparedTexts {
  readonly before: string;
  readonly after: string;
  /** Set if every line end changes. */
  readonly change: { readonly from: LineEnd; readonly to: LineEnd } | null;
}

function lineEndOf(text: string): LineEnd | 'mixed' | null {
  const hasBare = /(?<!\r)\n/.test(text);
  if (text.includes('\r\n')) return hasBare ? 'mixed' : 'CRLF';
  return hasBare ? 'LF' : null;
}

/** Takes the line ends out of a comparison. A text with mixed line ends keeps them, so that no change is hidden. */
export function withoutLineEnds(before: string, after: string): ComparedTexts {
  const [from, to] = [lineEndOf(before), lineEndOf(after)];
  if (from === 'mixed' || to === 'mixed') return { before, after, change: null };
  return {
    before: before.replaceAll('\r\n', '\n'),
    after: after.replaceAll('\r\n', '\n'),
    change: from !== null && to !== null && from !== to ? { from, to } : null,
  };
}
