/** Values to interpolate into a translated message. */
export type Fill = Readonly<Record<string, string | number>>;
/** A translated message: a fixed string, or a function that interpolates values. */
export type Message = string | ((fill: Fill) => string);
export type Catalogue = Readonly<Record<string, Message>>;

/** Returns a function that looks up a message by its key and fills in the values. */
export function translate<Key extends PropertyKey>(messages: Readonly<Record<Key, Message>>) {
  return (key: Key, fill: Fill = {}): string => {
    const message: Message = messages[key];
    return typeof message === 'function' ? message(fill) : message;
  };
}
