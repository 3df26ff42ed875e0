import type { Fault } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';
import { FaultError } from '@vivarium/server';
import { adviceOf } from './confirm-by-flags.ts';

/** The next step in a terminal, where it differs from that on the page. */
function nextStepOf({ code, details = {}, confirmations = [], next }: Fault): string {
  const advice = confirmations.flatMap((each) => adviceOf(each) ?? []);
  if (advice.length > 0) return advice.join(' ');
  switch (code) {
    case 'NOAUTH':
      return 'Sign in as a user who has the permission, with --connect-config FILE, --client-config FILE or --kerberos, or ask the owner to grant it. A team server or a saved connection uses its own credentials.';
    case 'NONODE':
      return 'Check the path and the chroot.';
    case 'NOTEMPTY':
      return 'Delete its children first.';
    case 'NODEEXISTS':
    case 'BADVERSION':
      return 'Check its present value before you try again.';
    case 'OTHER_TREE':
      return 'Open the dashboard to compare the two, and choose which ensemble this is.';
    case 'PRUNE_PARTIAL':
      return `${next} An export is complete if it leaves out its secrets on purpose, with --exclude.`;
    case 'MASK_NEEDED':
      return next.replace('vivarium.yaml', 'vivarium.yaml (or in the file given to --connect-config)');
    case 'ROOT_GUESSED':
      if (details.root === '/')
        return "The file's paths start at /. List only paths below --target, or use relative names.";
      return `The file's paths are below ${details.root}. Use that as --target, or remove it from the names in the file.`;
    case 'BAD_UPLOAD':
      if (details.kind?.includes('PROFILE')) return 'Check --profile.';
      return /UTF8|^ENCODING$/.test(details.kind ?? '')
        ? 'Save the file as UTF-8, or add --encoding gbk or --encoding latin1.'
        : '';
    default:
      return next;
  }
}

/** The API's text for a wrong encoding names a parameter that commands do not have. */
function meaningOf({ details, meaning }: Fault): string {
  return details?.kind === 'ENCODING' ? `Line ${details.line} is not UTF-8.` : meaning;
}

function causeOf({ details, needs }: Fault, below: readonly string[]): string {
  if (details?.right === 'edit' && below.length > 0)
    return ` You may write only below ${below.join(', ')}, so --target must be there too.`;
  return needs === undefined ? '' : ` This requires the ${needs.role} role.`;
}

/**
 * Returns a fault as the error with which a command ends.
 * @param below the paths to which the user's writes are limited
 */
export function refusalOf(fault: Fault, below: readonly string[] = []): StartError {
  return new StartError(
    printable(`${meaningOf(fault)}${causeOf(fault, below)} ${nextStepOf(fault)}`.trimEnd()),
  );
}

/** Rethrows a refusal of the API as a message for the operator. */
export function rethrow(error: unknown, below?: readonly string[]): never {
  throw error instanceof FaultError ? refusalOf(error.fault, below) : error;
}
