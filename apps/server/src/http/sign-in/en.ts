/** Texts of the sign-in page, as HTML. Each `{name}` placeholder is replaced with an HTML-escaped value. */
export const en = {
  title: 'Sign in',
  where: 'ZooKeeper ensembles at {host}',
  provider: 'Continue with {title}',
  or: 'or with a local account',
  name: 'Name',
  password: 'Password',
  submit: 'Sign in',
  noAccount: 'No account? Ask the people who run this server.',
  wrong: 'Name or password is wrong.',
  pauseNear: 'After {tries} more tries there is a pause of 1 minute.',
  pauseNext: 'After one more try there is a pause of 1 minute.',
  paused: 'Too many wrong passwords. Try again in {time}.',
  busy: 'Many people are signing in at this moment. Try again in a few seconds.',
  oidcLost: 'This sign-in began in another browser, or more than 10 minutes ago. Sign in again.',
  oidcRefused: '{title} refused: {reason}. Ask the people who run it for access to this application.',
  oidcNonce: 'The answer of {title} belongs to another sign-in. Sign in again.',
  oidcExpired: 'The token of {title} has expired. Compare the clocks of both servers.',
  oidcKey:
    '{title} signed with a key that it does not publish. Try again in a minute, or ask the people who run it.',
  oidcAlgorithm:
    '{title} signed the token with {reason}, which Vivarium does not support. Ask its administrators to use RS256 for this application. In authentik, select a signing key for the provider.',
  oidcClient:
    '{title} does not accept this server. Its administrators must check clientId, clientSecret and clientAuth.',
  oidcScope:
    '{title} refused the scopes: {reason}. The administrators of this server must correct login.oidc.scopes.',
  oidcClaim:
    '{title} sent no usable value for {reason}. The administrators of this server must check that setting.',
  oidcProxy:
    '{title} cannot be reached: {reason}. The administrators of this server must check HTTPS_PROXY and NO_PROXY.',
  oidcSilent: '{title} does not answer. Try again in a minute.',
  oidcOther: 'The answer of {title} is not valid: {reason}. See the log of this server for details.',
  proxy: 'Continue as {name}',
  proxyOnly:
    'The proxy in front of this server signs people in, but it sent no user name. Open {host} through it.',
  ended: 'Your sign-in has ended. Your unsaved edits are kept in this tab.',
  left: 'You are signed out.',
  choose: 'Choose a password',
  chooseFor: 'For the account {name}. It needs at least {least} characters.',
  again: 'Password again',
  save: 'Save and sign in',
  short: 'The password has fewer than {least} characters.',
  different: 'The two passwords differ.',
  usedLink: 'This link was used or has expired. Ask the people who run this server for a new one.',
};

export type SignInText = keyof typeof en;
