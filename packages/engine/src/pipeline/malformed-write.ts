import { ErrorCode, type JuteError, OpCode } from '@vivarium/jute';

/**
 * Returns the error for a write that could not be read. Apache's server treats a null path as an invalid path in
 * setData and setACL, and as a malformed request in all other writes, including a multi.
 */
export function malformedWriteError(op: number, error: JuteError): ErrorCode {
  const hasInvalidPath = error.code === 'null' && (op === OpCode.setData || op === OpCode.setACL);
  return hasInvalidPath ? ErrorCode.badArguments : ErrorCode.marshallingError;
}
