/** Printed by `vivarium account --help`. */
export const ACCOUNT_HELP = `Usage: vivarium account add NAME       add an account, named local:NAME in "access:"
       vivarium account password NAME  set a new password
       vivarium account list
       vivarium account remove NAME    the person is signed out at once

Accounts of a server for a team ("vivarium serve" with "login: { local: true }"). A running server notices changes
within a second. "add" and "password" ask for the password, or read it from standard input. Without one they print a
link that works once, within 3 days: the person chooses the password there.

  --link          print the link without asking
  --config FILE   the server's configuration; default: its variables if they are set, or else vivarium.yaml
  --data DIR      the server's data folder, instead of --config
`;

/** Printed by `vivarium token --help`. */
export const TOKEN_HELP = `Usage: vivarium token add NAME [--days N]  create a token, named token:NAME in "access:"
       vivarium token list
       vivarium token remove NAME             it stops working within a second

Scripts use tokens to call the API of a team server:

  curl -H "Authorization: Bearer $TOKEN" https://zk.example.com/api/server/me

The server stores only a digest, so a token is printed once.

  --days N        lifetime, from 1 to 3650; default: 90
  --config FILE   the server's configuration; default: its variables if they are set, or else vivarium.yaml
  --data DIR      the server's data folder, instead of --config
`;
