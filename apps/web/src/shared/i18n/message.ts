/** Values to interpolate into a translated message. */
export type Fill = Readonly<Record<string, string | number>>;
/** A translated message: a fixed string, or a function that interpolates values. */
export type Message = string | ((fill: Fill) => string);
export type Catalogue = Readonly<Record<string, Message>>;
