import type { Fill, Message } from '../src/shared/i18n/message.ts';

/** Creates a translation function for a catalogue, without React. */
export const translate =
  <Key extends string>(messages: Readonly<Record<Key, Message>>) =>
  (key: Key, fill: Fill = {}): string => {
    const message: Message = messages[key];
    return typeof message === 'function' ? message(fill) : message;
  };
