import type { Options } from '@node-rs/argon2';

/** argon2id with the least cost that OWASP recommends. */
const COST: Options = { memoryCost: 19_456, timeCost: 2, parallelism: 1 };
/** Maximum number of passwords hashed concurrently. Each takes 19 MiB and a thread. */
const AT_ONCE = 2;
/** Maximum number of queued password checks. Beyond it, users are asked to try again. */
const WAITING_MAX = 50;

export const PASSWORD_MIN = 10;

let running = 0;
const waiting: (() => void)[] = [];
/** Dummy hash that is checked for unknown accounts, so that timing does not reveal whether an account exists. */
let nobody: Promise<string> | null = null;

export function hashPassword(password: string): Promise<string> {
  return inTurn(async () => (await import('@node-rs/argon2')).hash(password.normalize('NFKC'), COST));
}

/** Verifies a password. Pass null as `hash` for an unknown account; the check then takes just as long. */
export async function isPassword(password: string, hash: string | null): Promise<boolean> {
  nobody ??= hashPassword(String(Math.random()));
  const wanted = hash ?? (await nobody);
  const fits = await inTurn(async () =>
    (await import('@node-rs/argon2')).verify(wanted, password.normalize('NFKC')),
  );
  return fits && hash !== null;
}

/** Whether too many passwords wait to be checked. */
export function isOverrun(): boolean {
  return waiting.length >= WAITING_MAX;
}

async function inTurn<T>(action: () => Promise<T>): Promise<T> {
  if (running >= AT_ONCE) await new Promise<void>((resolve) => waiting.push(resolve));
  else running += 1;
  try {
    return await action();
  } finally {
    const next = waiting.shift();
    if (next === undefined) running -= 1;
    else next();
  }
}
