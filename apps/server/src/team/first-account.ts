import { adminOf, ConfigError, readSecret, type TeamSource } from '@vivarium/config';
import { Accounts, accountName } from '../auth/login/accounts.ts';
import { CONFIGURATION } from '../auth/login/change-authors.ts';
import { PASSWORD_MIN } from '../auth/login/passwords.ts';

interface FirstAccount {
  readonly name: string;
  readonly password: string;
}

/** Reads the account that variables declare; null if there is none. @throws ConfigError */
export function readFirstAccount(source: TeamSource): FirstAccount | null {
  if (typeof source === 'string') return null;
  const admin = adminOf(source.env);
  if (admin === null) return null;
  const name = accountName(admin.name);
  if (name === null)
    throw new ConfigError(
      'VIVARIUM_ADMIN_USER: must be up to 63 characters (a-z 0-9 . _ @ + -) and start with a letter or digit',
    );
  const [place, secret] =
    'passwordFile' in admin
      ? ['VIVARIUM_ADMIN_PASSWORD_FILE', { file: admin.passwordFile }]
      : ['VIVARIUM_ADMIN_PASSWORD_ENV', { env: admin.passwordEnv }];
  const password = readSecret(secret, place, source.env);
  if (password.length < PASSWORD_MIN || /[\r\n]/.test(password))
    throw new ConfigError(`${place}: the password must be one line of at least ${PASSWORD_MIN} characters`);
  return { name, password };
}

/** Creates the account. Also replaces another password, so that renewing the secret revokes the old one. */
export async function storeFirstAccount(dataDir: string, { name, password }: FirstAccount): Promise<void> {
  const accounts = new Accounts(dataDir, Date.now, CONFIGURATION);
  if ((await accounts.check(name, password)) === null) await accounts.setPassword(name, password);
}
