/** Lets work run that nobody awaits. A bug in it prints a warning, and does not end the server for everybody. */
export function runDetached(work: Promise<unknown>): void {
  work.catch((error: unknown) => process.emitWarning(error instanceof Error ? error : String(error)));
}
