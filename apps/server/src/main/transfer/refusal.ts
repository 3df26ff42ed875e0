import type { Fault } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';

/** The next step in a terminal, where it differs from that on the page. */
function nextStepOf({ code, about = '', next }: Fault): string {
  switch (code) {
    case 'PROTECTED':
      return `To write to ${about} with "vivarium import", add --confirm ${about}.`;
    case 'HARMS_APPLICATION':
      return `It affects ${about}. If that is intended, add --allow-harmful.`;
    case 'REASON_NEEDED':
      return 'Add --reason TEXT and --ticket ID.';
    case 'ROOT_GUESSED':
      if (about === '/')
        return "The file's paths start at /. List only paths below --target, or use relative names.";
      return `The file's paths are below ${about}. Use that as --target, or remove it from the names in the file.`;
    case 'BAD_UPLOAD':
      if (about.includes('PROFILE')) return 'Check --profile.';
      return about.includes('UTF8') ? 'Save the file as UTF-8, or specify its --encoding.' : '';
    default:
      return next;
  }
}

/** Returns a fault as the error with which a command ends. */
export function refusalOf(fault: Fault): StartError {
  const role = fault.needs === undefined ? '' : ` This requires the ${fault.needs.role} role.`;
  return new StartError(printable(`${fault.meaning}${role} ${nextStepOf(fault)}`.trimEnd()));
}
