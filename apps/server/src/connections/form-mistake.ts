import { ConfigError } from '@vivarium/config';
import { enMistakes, type InputMistake } from '@vivarium/contract';

/** A mistake in a field of the connection form, which the page can translate. */
export class FormMistake extends ConfigError {
  readonly mistake: InputMistake;

  constructor(mistake: InputMistake) {
    super(enMistakes[mistake]('form'));
    this.mistake = mistake;
  }
}
