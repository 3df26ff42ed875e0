import { reasonText } from '@vivarium/base';
import { defineRule } from '../../engine/rule.ts';
import { proxy } from '../../facts/proxy.ts';
import { localize } from './localize.ts';

export const proxyDown = defineRule({
  id: 'proxy-down',
  level: 'now',
  title: localize((t) => t.proxyDown.title),
  when: 'the SOCKS proxy, jump host or Kubernetes cluster is not responding or rejects Vivarium',
  pendingMs: 3_000,
  isOutage: true,
  needs: { proxy },
  check({ proxy }) {
    if (proxy === null) return { isUnused: true };
    const { failure, connectString: name } = proxy;
    if (failure === null) return {};
    const why = reasonText(failure);
    const texts = localize(({ proxyDown: t }, language) => {
      const findingText = t[failure.tunnel === undefined ? 'found' : 'tunnel'](
        failure.at,
        why[language],
        failure.fault === 'login',
      );
      return failure.tunnel === 'kubeLoginWaiting' ? { ...findingText, ...t.pendingLogin } : findingText;
    });
    return {
      findings: [{ subject: { kind: 'ensemble', name }, link: { page: 'connections', search: {} }, texts }],
    };
  },
});
