/** A problem in an application's subtree, prepared for the Overview's plant drawing. */
export interface Trouble {
  readonly path: string;
  /** Short label for the affected subtree in the drawing. */
  readonly name: string;
  readonly tone: 'bad' | 'warn';
  /** Number of znodes in the affected subtree. */
  readonly znodes: number;
  /** Short clause for the label of the application. */
  readonly text: string;
  /** The problematic value, formatted for display. */
  readonly figure: string;
}
