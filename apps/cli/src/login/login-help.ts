/** Printed by `vivarium account --help`. */
export const ACCOUNT_HELP = `Usage: vivarium account add NAME       add an account, named local:NAME in "access:"
       vivarium account password NAME  set a new password
       vivarium account list
       vivarium account remove NAME    remove and sign out the user

Manages team server accounts ("vivarium serve" with "login: { local: true }"). A running server picks up changes
within a second. "add" and "password" prompt for the password or read it from standard input. If it is empty, they
print a single-use link, valid for 3 days, where the user can set one.

  --link          print the link without prompting
  --config FILE   server configuration (default: environment variables if set, otherwise vivarium.yaml)
  --data DIR      server data directory, instead of --config
`;

/** Printed by `vivarium token --help`. */
export const TOKEN_HELP = `Usage: vivarium token add NAME [--days N]  create a token, named token:NAME in "access:"
       vivarium token list
       vivarium token remove NAME             revoke a token within a second

Scripts use tokens to call a team server's API:

  curl -H "Authorization: Bearer $TOKEN" https://zk.example.com/api/server/me

The server stores only a hash, so each token is shown only once.

  --days N        lifetime, from 1 to 3650 (default: 90)
  --config FILE   server configuration (default: environment variables if set, otherwise vivarium.yaml)
  --data DIR      server data directory, instead of --config
`;
