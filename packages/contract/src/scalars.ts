import Type from 'typebox';
import { REQUEST_BYTES_MAX } from './limits.ts';

/** Schema option that rejects objects with unknown keys. */
export const noExtraKeys = { additionalProperties: false } as const;

export const orNull = <T extends Type.TSchema>(schema: T) => Type.Union([schema, Type.Null()]);

/** A 64-bit value as hex text, because JavaScript numbers are exact only up to 53 bits. */
export const hex64 = Type.String({ pattern: '^0x[0-9a-f]{1,16}$' });

/**
 * A session id, or an alias (`s-…`) in its place. Only users who may end sessions get the real id, because the
 * session's password can be derived from it.
 */
export const sessionName = Type.String({ pattern: '^(0x[0-9a-f]{1,16}|s-[0-9a-f]{8})$' });

/** A znode path. The schema checks only its length; the server rejects an invalid path with BADARGUMENTS. */
export const znodePath = Type.String({ minLength: 1, maxLength: 65_536 });

/** Bytes as base64 text. */
export const base64Bytes = Type.String({
  maxLength: Math.ceil(REQUEST_BYTES_MAX / 3) * 4,
  pattern: '^[A-Za-z0-9+/]*={0,2}$',
});

/** Present if a znode's value, or something read from it, is left out because the configuration file masks it. */
export const isMasked = Type.Optional(Type.Literal(true));

/** Milliseconds since 1970 by the server's clock. */
export const wallMs = Type.Number();

/** A znode's version counter, 32 bits signed. */
export const version = Type.Integer({ minimum: -2_147_483_648, maximum: 2_147_483_647 });
