import { CONFIRMATIONS, type ConfirmationCode, type Fault, right } from '@vivarium/contract';
import { matchesSchema } from '../../base/matches-schema.ts';

/** Returns the error of a job with its typed details. A file has only `about`, from which they are parsed. */
export function withDetails(fault: Fault): Fault {
  const { code, about } = fault;
  if (Object.hasOwn(CONFIRMATIONS, code))
    return { ...fault, confirmations: [{ code: code as ConfirmationCode, names: about?.split(', ') ?? [] }] };
  if (about === undefined) return fault;
  const [kind = '', ...values] = about.split(' ');
  if (code === 'TOO_LARGE') return { ...fault, details: { kind, values } };
  const isAboutRight = (code === 'NO_RIGHT' || code === 'LOCKED') && matchesSchema(right, about);
  return isAboutRight ? { ...fault, details: { right: about } } : fault;
}
