/** The exit code "unknown" of monitoring plug-ins. The usual 1 and 2 would be read as findings. */
export const COULD_NOT_CHECK = 3;

/**
 * Returns a function that shows progress on standard error. A terminal gets one line that changes. Anything else gets a
 * line every `loggedMs`, from `firstMs` on.
 */
export function progressLine(loggedMs: number, firstMs = 0): (line: string, elapsedMs: number) => void {
  let nextMs = firstMs;
  return (line, elapsedMs) => {
    if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${line}`);
    else if (elapsedMs >= nextMs) {
      nextMs = elapsedMs + loggedMs;
      process.stderr.write(`${line}\n`);
    }
  };
}

export function clearProgress(): void {
  if (process.stderr.isTTY) process.stderr.write('\r\u001b[K');
}
