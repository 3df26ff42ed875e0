import { Accounts, accountName, PASSWORD_MIN } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { type LoginStore, openLoginStore } from '../../flags/login-store.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { askPassword, readLine } from './ask-password.ts';
import type { FLAGS } from './command.ts';

const VERBS = ['add', 'password', 'list', 'remove'];

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [verb = '', typed, ...more] = operands;
  if (!VERBS.includes(verb) || (verb === 'list') !== (typed === undefined) || more.length > 0)
    throw new UsageError('usage: "vivarium account add NAME", "password NAME", "remove NAME" or "list"');
  const store = await openLoginStore(flags);
  const accounts = new Accounts(store.dataDir, Date.now);
  if (typed === undefined) return list(accounts, terminal);
  const name = accountName(typed);
  if (name === null)
    throw new UsageError(
      `${typed}: names must start with a letter or digit and contain only letters, digits and . _ - @ +`,
    );
  const isKnown = accounts.find(name) !== null;
  if (verb === 'add' && isKnown)
    throw new UsageError(
      `${name} already exists; run "vivarium account password ${name}" to set a new password`,
    );
  if (verb !== 'add' && !isKnown)
    throw new UsageError(`account ${name} does not exist; run "vivarium account list" to see all accounts`);
  if (verb === 'remove') {
    await accounts.remove(name);
    terminal.print(`Removed ${name}`);
  } else terminal.write(`${await setPassword(accounts, name, store, flags.link === true)}\n`);
  return 0;
}

/** Returns the text to print. @throws UsageError for a password that is too short */
async function setPassword(
  accounts: Accounts,
  name: string,
  { publicUrl }: LoginStore,
  isLinkAsked: boolean,
): Promise<string> {
  const password = isLinkAsked ? '' : await newPassword(name);
  if (password !== '') {
    await accounts.setPassword(name, password);
    return `${name} can now sign in`;
  }
  const path = `sign-in/new?token=${await accounts.invite(name)}`;
  return publicUrl === null
    ? `${name} can set a password at this path on the server (single use, valid for 3 days):\n/${path}`
    : `${name} can set a password at this link (single use, valid for 3 days):\n${new URL(path, publicUrl).href}`;
}

/** @throws UsageError */
async function newPassword(name: string): Promise<string> {
  const isTerminal = process.stdin.isTTY === true;
  const password = isTerminal
    ? await askPassword(`Password for ${name} (leave empty to print an invitation link): `)
    : await readLine();
  if (password === '') return password;
  if (password.length < PASSWORD_MIN)
    throw new UsageError(`the password must have at least ${PASSWORD_MIN} characters. Nothing was changed`);
  if (isTerminal && (await askPassword('Again: ')) !== password)
    throw new UsageError('the passwords do not match. Nothing was changed');
  return password;
}

function list(accounts: Accounts, { print }: Terminal): number {
  for (const { name, hash, since } of accounts.list())
    print(`${name}  ${hash === null ? 'no password yet, invited' : 'password set'} ${since}`);
  return 0;
}
