const LINE_END = /\r?\n$/;

/** Returns the line break that ends a text, such as the one that `echo` adds. */
export function lineEndOf(text: string): string {
  return LINE_END.exec(text)?.[0] ?? '';
}

export function withoutLineEnd(text: string): string {
  return text.replace(LINE_END, '');
}

export function isMultiline(text: string): boolean {
  return /[\r\n]/.test(withoutLineEnd(text));
}
