import { apiError, FaultError } from '@vivarium/base';
import { ZooKeeperError } from '@vivarium/client';
import { FAULT_TEXTS, type FaultCode } from '@vivarium/contract';
import { StartError } from '@vivarium/host';

export { apiError, badUpload, FaultError, faultOf, noRight, tooLarge, unconfirmed } from '@vivarium/base';

/** A stored file cannot be used. The message is for the operator; the response to a request is `refusal`. */
export class StoredFileError extends StartError {
  readonly refusal: FaultError;

  constructor(message: string, refusal: FaultError, cause: unknown) {
    super(message, { cause });
    this.refusal = refusal;
  }
}

const TRANSIENT = [
  'CONNECTIONLOSS',
  'SESSIONEXPIRED',
  'OPERATIONTIMEOUT',
  'REQUESTTIMEOUT',
  'SESSIONMOVED',
  'NOTREADONLY',
];

/** Whether an error is temporary, such as a lost connection or quorum. */
export function isTransient(error: unknown): boolean {
  return error instanceof ZooKeeperError && TRANSIENT.includes(error.codeName);
}

/** Converts any error to a `FaultError`. Unknown errors count as internal bugs, and their message is not shown. */
export function asFaultError(error: unknown): FaultError {
  if (error instanceof FaultError) return error;
  if (error instanceof StoredFileError) return error.refusal;
  if (error instanceof ZooKeeperError) return ofZooKeeper(error);
  return apiError('INTERNAL');
}

function ofZooKeeper(error: ZooKeeperError): FaultError {
  if (error.outcomeUnknown) return apiError('UNKNOWN_OUTCOME');
  if (error.codeName === 'REQUESTTIMEOUT') return apiError('OPERATIONTIMEOUT');
  if (Object.hasOwn(FAULT_TEXTS, error.codeName)) return apiError(error.codeName as FaultCode);
  return new FaultError({ code: error.codeName, meaning: error.message, next: 'Nothing was written.' });
}
