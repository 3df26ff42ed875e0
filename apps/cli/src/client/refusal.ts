import type { Fault } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';

/** The next step in a terminal, where it differs from that on the page. */
function nextStepOf({ code, about = '', next }: Fault): string {
  switch (code) {
    case 'PROTECTED':
      return `To write to ${about}, add --confirm ${about}.`;
    case 'HARMS_APPLICATION':
      return `It affects ${about}. If that is intended, add --allow-harmful.`;
    case 'PRUNE_PARTIAL':
      return `${next} An export is complete if it leaves out its secrets on purpose, with --exclude.`;
    case 'REASON_NEEDED':
      return 'Add --reason TEXT and --ticket ID.';
    case 'MASK_NEEDED':
      return next.replace('vivarium.yaml', 'vivarium.yaml (or in the file given to --connect-config)');
    case 'ROOT_GUESSED':
      if (about === '/')
        return "The file's paths start at /. List only paths below --target, or use relative names.";
      return `The file's paths are below ${about}. Use that as --target, or remove it from the names in the file.`;
    case 'BAD_UPLOAD':
      if (about.includes('PROFILE')) return 'Check --profile.';
      return /UTF8|^ENCODING /.test(about)
        ? 'Save the file as UTF-8, or add --encoding gbk or --encoding latin1.'
        : '';
    default:
      return next;
  }
}

/** The API's text for a wrong encoding names a parameter that commands do not have. */
function meaningOf({ code, about = '', meaning }: Fault): string {
  const [kind, line] = about.split(' ');
  return code === 'BAD_UPLOAD' && kind === 'ENCODING' ? `Line ${line} is not UTF-8.` : meaning;
}

function causeOf({ code, about, needs }: Fault, below: readonly string[]): string {
  if (code === 'NO_RIGHT' && about === 'edit' && below.length > 0)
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
