import type { FindingText } from '@vivarium/base';

export const proxyEn = {
  proxyDown: {
    title: 'The proxy works',
    pendingLogin: {
      text: 'kubectl is waiting for a login',
      fix: 'Follow the login prompt. If the page does not show it, look in the terminal that runs Vivarium.',
    },
    tunnel: (at: string, why: string, isLogin: boolean): FindingText => ({
      text: `Vivarium has no tunnel to ${at}`,
      evidence: `A poll failed: ${why}.`,
      source: 'Vivarium’s own connection',
      consequence: 'Nothing is known about the members behind it. Their clients may be unaffected.',
      fix: isLogin
        ? 'Renew the login, and press Retry. A team’s server tries again when its file changes.'
        : 'Remove that cause. Vivarium reconnects by itself.',
    }),
    found: (at: string, why: string, isLogin: boolean): FindingText => ({
      text: `Vivarium cannot use the SOCKS proxy ${at}`,
      evidence: `The last poll failed: ${why}.`,
      source: 'Vivarium’s own connection',
      consequence: 'Nothing is known about the members behind it. Their clients may be unaffected.',
      fix: isLogin
        ? 'Correct the user name and the password of the proxy.'
        : 'Check its address, and whether the proxy or the "ssh -D" tunnel runs. Vivarium reconnects by itself.',
    }),
  },
};
