import type { proxyEn } from './proxy-en.ts';

export const proxyZh: typeof proxyEn = {
  proxyDown: {
    title: '代理可用',
    pendingLogin: {
      text: 'kubectl 正在等待登录',
      fix: '请按提示完成登录。如果控制台没有显示提示，请查看运行 Vivarium 的终端。',
    },
    tunnel: (at, why, isLogin) => ({
      text: `Vivarium 到 ${at} 的隧道不通`,
      evidence: why,
      source: 'Vivarium 自己的连接',
      consequence: '无法得知隧道后面各成员的状态。它们的客户端可能不受影响。',
      fix: isLogin
        ? '请解决此错误，然后点击“重试”。团队服务器会在配置文件变更后重试。'
        : '请解决此错误。Vivarium 会自动重连。',
    }),
    found: (at, { cause, fix }) => ({
      text: `Vivarium 无法使用 SOCKS 代理 ${at}`,
      evidence: cause,
      source: 'Vivarium 自己的连接',
      consequence: '无法得知代理后面各成员的状态。它们的客户端可能不受影响。',
      fix,
    }),
  },
  noSession: {
    title: 'Vivarium 会话正常',
    found: (diagnosis) => ({
      text: 'Vivarium 在此集群上没有可用的会话',
      evidence: diagnosis?.cause ?? '成员在服务，但会话未能建立。',
      source: 'Vivarium 自己的连接',
      consequence: '无法读取或检查节点树。其他客户端也可能被拒绝。',
      fix: diagnosis?.fix ?? '请检查此连接的地址、TLS 设置和凭据，以及本机是否达到 maxClientCnxns。',
    }),
  },
};
