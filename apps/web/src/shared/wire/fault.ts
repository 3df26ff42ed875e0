import { CALL_FAULT_TEXTS, type Fault } from '@vivarium/contract';

/** A failed API call. `fault` explains the error and what the user can do about it. */
export class ApiFault extends Error {
  readonly fault: Fault;
  /** Whether a retry may succeed: the server was busy (429), failed (5xx) or was not reached. */
  readonly isPassing: boolean;

  /** @param status HTTP status of the error response that contained `fault`; omitted if there was no such response */
  constructor(fault: Fault, status?: number) {
    super(`${fault.code}: ${fault.meaning}`);
    this.fault = fault;
    this.isPassing = status === undefined || status === 429 || status >= 500;
  }
}

export function faultOf(error: unknown): Fault {
  return error instanceof ApiFault ? error.fault : { code: 'INTERNAL', ...CALL_FAULT_TEXTS.INTERNAL };
}
