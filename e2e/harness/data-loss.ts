/** An acknowledged write is missing, or replies contradict each other. A check that throws this is never retried. */
export class DataLoss extends Error {
  override readonly name = 'DataLoss';
}
