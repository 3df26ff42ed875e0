import { defineRule } from '../../engine/rule.ts';
import { proxy } from '../../facts/proxy.ts';
import { diagnosisOf } from './diagnosis.ts';
import { localize } from './localize.ts';

const PROXY_PROBLEMS = { down: 'proxyDown', 'not-socks': 'proxyNotSocks', login: 'proxyLogin' } as const;

export const proxyDown = defineRule({
  id: 'proxy-down',
  area: 'quorum',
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
    const { at, fault } = failure;
    const texts = localize(({ proxyDown: t }, language) => {
      if (failure.tunnel === undefined)
        return t.found(at, diagnosisOf({ kind: PROXY_PROBLEMS[fault], about: at, server: at }, language));
      const { fix: why } = diagnosisOf(
        { kind: 'tunnel', about: null, reason: failure, server: at },
        language,
      );
      const findingText = t.tunnel(at, why, fault === 'login');
      return failure.tunnel === 'kubeLoginWaiting' ? { ...findingText, ...t.pendingLogin } : findingText;
    });
    return {
      findings: [{ subject: { kind: 'ensemble', name }, link: { page: 'connections', search: {} }, texts }],
    };
  },
});
