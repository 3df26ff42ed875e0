import type { EnsembleView } from '@vivarium/contract';
import type { Translate } from './language.ts';

/** Lists the four-letter commands with which members are polled, such as "srvr and mntr". */
export function pollCommands({ command, commands }: EnsembleView['poll'], t: Translate): string {
  return commands?.join(t('poll.and')) ?? command;
}
