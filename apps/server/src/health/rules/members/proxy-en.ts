import type { FindingText } from '@vivarium/base';

export const proxyEn = {
  proxyDown: {
    title: 'The proxy is working',
    pendingLogin: {
      text: 'kubectl is waiting for you to log in',
      fix: 'Follow the login prompt. If the dashboard does not show it, check the terminal where Vivarium is running.',
    },
    tunnel: (at: string, why: string, isLogin: boolean): FindingText => ({
      text: `Vivarium has no tunnel to ${at}`,
      evidence: `A poll failed: ${why}.`,
      source: 'Vivarium’s own connection',
      consequence: 'The status of the members behind it is unknown. Their clients may be unaffected.',
      fix: isLogin
        ? 'Renew your credentials and click Retry. A team server retries when its configuration file changes.'
        : 'Resolve the error that caused the poll to fail. Vivarium will reconnect automatically.',
    }),
    found: (at: string, why: string, isLogin: boolean): FindingText => ({
      text: `Vivarium cannot use the SOCKS proxy ${at}`,
      evidence: `The last poll failed: ${why}.`,
      source: 'Vivarium’s own connection',
      consequence: 'The status of the members behind it is unknown. Their clients may be unaffected.',
      fix: isLogin
        ? 'Correct the proxy username and password.'
        : 'Check that the proxy address is correct and that the proxy or "ssh -D" tunnel is running. Vivarium will reconnect automatically.',
    }),
  },
};
