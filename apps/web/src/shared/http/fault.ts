import { CALL_FAULT_TEXTS, type Fault, type LocalText } from '@vivarium/contract';
import { createStore } from '../store.ts';

type CallFaultCode = keyof typeof CALL_FAULT_TEXTS;

/** Meaning of a status that comes without one of Vivarium's faults, and so from a proxy. 524 is Cloudflare's timeout. */
const PROXY_CODES: Readonly<Record<number, CallFaultCode>> = {
  413: 'PROXY_BODY_LIMIT',
  502: 'UNREACHABLE',
  503: 'UNREACHABLE',
  504: 'PROXY_TIMEOUT',
  524: 'PROXY_TIMEOUT',
};

/** A failed API call. `fault` explains the error and what the user can do about it. */
export class ApiFault extends Error {
  readonly fault: Fault;
  /** Whether a retry may succeed: the server was busy (429), failed (5xx) or was not reached. */
  readonly isTransient: boolean;

  /** @param status HTTP status of the error response that contained `fault`; omitted if there was no such response */
  constructor(fault: Fault, status?: number) {
    super(`${fault.code}: ${fault.meaning}`);
    this.fault = fault;
    this.isTransient =
      status === undefined || status === 429 || (status >= 500 && fault.code !== 'START_FAILED');
  }
}

export type ConfirmationPrompt = { fault: Fault; title: LocalText; answer: (isConfirmed: boolean) => void };

/** The refused write that is waiting for the user's confirmation, if any. */
export const confirmationPrompt = createStore<ConfirmationPrompt | null>(null);

export function faultOf(error: unknown): Fault {
  return error instanceof ApiFault ? error.fault : callFault('INTERNAL');
}

/** Whether a call has failed because this browser is not signed in. */
export function isSignedOut({ code }: Fault): boolean {
  return code === 'NO_SESSION' || code === 'SESSION_ENDED';
}

export function callFault(code: CallFaultCode): Fault {
  return { code, ...CALL_FAULT_TEXTS[code] };
}

/** Returns the error for a failed response. `body` is its JSON, or null. */
export function responseError(status: number, body: unknown): ApiFault {
  if (isFault(body)) return new ApiFault(body, status);
  return new ApiFault(callFault(PROXY_CODES[status] ?? 'INTERNAL'));
}

function isFault(body: unknown): body is Fault {
  return typeof body === 'object' && body !== null && 'code' in body && 'meaning' in body && 'next' in body;
}
