/** The first or last line of a conflict, with its label. A banner such as `>>>>>>> Title <<<<<<<` does not match. */
const MARKER = /^(?:<{7}|>{7}) .*[^<>\s]$/m;

/** Returns the offset of the first conflict marker of Git or the editor; -1 if there is none. */
export function findConflictMarker(text: string): number {
  return text.includes('<<<<<<< ') || text.includes('>>>>>>> ') ? text.search(MARKER) : -1;
}
