import { parseArgs } from 'node:util';
import { Accounts, accountName, PASSWORD_MIN } from '@vivarium/server';
import { type LoginStore, openLoginStore, parsed, STORE_OPTIONS } from '../../flags/login-store.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { askPassword, readLine } from './ask-password.ts';

const VERBS = ['add', 'password', 'list', 'remove'];

/** Runs `vivarium account …`. @throws UsageError */
export async function accountCommand(args: readonly string[]): Promise<number> {
  const { positionals, values } = parsed(() =>
    parseArgs({
      args: [...args],
      options: { ...STORE_OPTIONS, link: { type: 'boolean' } },
      allowPositionals: true,
    }),
  );
  const [verb = '', typed, ...more] = positionals;
  if (!VERBS.includes(verb) || (verb === 'list') !== (typed === undefined) || more.length > 0)
    throw new UsageError('usage: "vivarium account add NAME", "password NAME", "remove NAME" or "list"');
  const store = await openLoginStore(values);
  const accounts = new Accounts(store.dataDir, Date.now);
  if (typed === undefined) return list(accounts);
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
    print(`Removed ${name}`);
  } else await setPassword(accounts, name, store, values.link === true);
  return 0;
}

/** @throws UsageError for a password that is too short */
async function setPassword(
  accounts: Accounts,
  name: string,
  { publicUrl }: LoginStore,
  isLinkAsked: boolean,
): Promise<void> {
  const password = isLinkAsked ? '' : await newPassword(name);
  if (password !== '') {
    await accounts.setPassword(name, password);
    print(`${name} can now sign in`);
    return;
  }
  const path = `sign-in/new?token=${await accounts.invite(name)}`;
  print(
    publicUrl === null
      ? `${name} can set a password at this path on the server (single use, valid for 3 days):\n/${path}`
      : `${name} can set a password at this link (single use, valid for 3 days):\n${new URL(path, publicUrl).href}`,
  );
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

function list(accounts: Accounts): number {
  for (const { name, hash, since } of accounts.list())
    print(`${name}  ${hash === null ? 'no password yet, invited' : 'password set'} ${since}`);
  return 0;
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);
