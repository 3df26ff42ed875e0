import type { Message } from '../i18n/message.ts';
import { ADD_HOST, type en, HOST_NAMES } from './problem-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  noAddress: ({ server }) => `找不到 ${server}：无法解析该主机名。`,
  'fix.noAddress': ({ about }) =>
    about === 'kubernetes'
      ? '请检查拼写。Service 在其他命名空间时，请写成 SERVICE.NAMESPACE。'
      : '请检查拼写，以及运行 Vivarium 的机器的 DNS。',
  noNameServer: ({ server }) => `查询 ${server} 时没有 DNS 服务器应答。`,
  'fix.noNameServer': '请检查运行 Vivarium 的机器的 DNS。',
  refused: ({ server, about }) =>
    about === 'forward' ? `转发端口 ${server} 已关闭。` : `${server} 没有服务在监听。`,
  'fix.refused': ({ about }) => {
    if (about === 'forward') return '请重新启动端口转发，或启动发布该端口的容器。';
    if (about === 'kubernetes') return '这个地址指向 Vivarium 自己的 Pod。请改填 ZooKeeper 的 Service 名称。';
    if (about === 'docker' || about === 'podman')
      return `这个地址指向 Vivarium 自己的容器。服务器在宿主机上时，请改填 ${HOST_NAMES[about]}${about === 'docker' ? `（在 Linux 上需要 ${ADD_HOST}）` : ''}；在其他容器里时，请加入它的网络并填写容器名。`;
    if (about === 'pagePort')
      return '请检查端口，并确认 ZooKeeper 已在那里运行。Vivarium 占用了 8080 端口，而单机模式的 ZooKeeper 3.5 至 3.9 在 AdminServer 无法绑定该端口时会退出。如果是这种情况，请给 Vivarium 换一个端口（例如 --port 8180），再启动 ZooKeeper。';
    return '请检查端口，并确认 ZooKeeper 已在那里运行。';
  },
  noAnswer: ({ server }) => `${server} 没有应答。`,
  'fix.noAnswer': '请检查地址和防火墙。',
  noRoute: ({ server }) => `没有到 ${server} 的路由。`,
  'fix.noRoute': '请检查网络或 VPN。',
  notTls: ({ server }) => `此连接使用 TLS，但 ${server} 不支持。`,
  'fix.notTls': '请连接服务器的 secureClientPort，或从此连接的配置文件中删除 tls。',
  expired: ({ server }) => `${server} 的证书已过期。`,
  'fix.expired': '请在服务器上更新证书。',
  notYetValid: ({ server }) => `${server} 的证书尚未生效。`,
  'fix.notYetValid': '请比较服务器与 Vivarium 所在机器的时钟。',
  selfSigned: ({ server }) => `${server} 使用自签名证书，而该证书不受信任。`,
  'fix.selfSigned': '请把 tls.ca 设为这台服务器的证书。',
  unknownCa: ({ server }) => `签发 ${server} 证书的 CA 不受信任。`,
  'fix.unknownCa': '请把 tls.ca 设为签发该证书的 CA 的证书。',
  wrongName: ({ server, about, asked }) => `${server} 的证书属于 ${about}，而不是 ${asked}。`,
  'fix.wrongName': '请用证书中列出的主机名连接，或把 tls.serverName 设为该名称。',
  clientCertificate: ({ server }) => `${server} 要求提供它信任的客户端证书。`,
  'fix.clientCertificate': '请用 tls.cert 和 tls.key 指定服务器信任的证书。',
  handshake: ({ server, about }) => `${server} 拒绝了 TLS 握手：${about}。`,
  'fix.handshake': '如果服务器要求客户端证书，请设置 tls.cert 和 tls.key。',
  ownFiles: ({ about }) => `此连接的证书、密钥或密码无法使用。${about}`,
  'fix.ownFiles': '请更正此连接的配置文件中引用的证书、密钥或密码文件，之后会自动重新读取。',
  wantsTls: ({ server }) => `${server} 要求 TLS，但此连接未启用 TLS。`,
  'fix.wantsTls': '请在此连接的表单或配置文件中启用 TLS，或改连不使用 TLS 的端口。',
  closed: ({ server }) => `${server} 没有应答就关闭了连接。`,
  'fix.closed': '可能已达到服务器对单台主机的连接数上限。若是如此，请调高 maxClientCnxns。',
  notZooKeeper: ({ server }) => `在 ${server} 应答的不是 ZooKeeper。`,
  'fix.notZooKeeper': '请检查端口。客户端端口通常是 2181。',
  notServing: ({ server }) => `${server} 正在运行，但不处理请求：它还在启动，或尚未加入多数派。`,
  'fix.notServing': '请检查是否有过半数成员在运行。如果是，请在它们的日志中查找选不出 leader 的原因。',
  credentials: ({ server }) => `${server} 拒绝登录：用户名或密码错误。`,
  'fix.credentials': '请在此连接的表单中，或在其配置文件的 auth 下更正用户名或密码。',
  noSasl: ({ server }) => `${server} 不提供 SASL DIGEST-MD5 登录。`,
  'fix.noSasl':
    '请在服务器的 JAAS 文件中添加 "Server" 配置段；ZooKeeper 3.9.6 及以上版本还需要 -Dzookeeper.fips-mode=false。',
  kerberosModule: 'Kerberos 需要 koffi 包，但无法加载它。',
  'fix.kerberosModule':
    '请在安装 Vivarium 的目录运行 "npm install koffi"；如果 Vivarium 是全局安装的，请加上 -g。',
  kerberosLibrary: 'Kerberos 需要 MIT Kerberos 的 GSSAPI 库，但无法加载它。',
  'fix.kerberosLibrary':
    '请在运行 Vivarium 的机器上安装 libgssapi-krb5-2（Debian、Ubuntu）、krb5-libs（Red Hat、Alpine）或 krb5（Homebrew）。',
  kerberosNoTicket: ({ about }) => `没有有效的 Kerberos 票据：${about}`,
  'fix.kerberosNoTicket': '请以运行 Vivarium 的用户执行 kinit，或改用 keytab。执行 kinit 后无需重启。',
  kerberosKeytab: ({ about }) => `keytab 中没有该 principal 的有效密钥：${about}`,
  'fix.kerberosKeytab': '请对照 "klist -k" 的输出检查 principal，或重新导出 keytab。',
  kerberosPrincipal: ({ about }) => `KDC 不接受该 principal：${about}`,
  'fix.kerberosPrincipal': '请检查名称和 realm，并确认它没有被锁定。',
  kerberosService: ({ server, about }) => `KDC 中没有 ${server} 的 principal：${about}`,
  'fix.kerberosService':
    '请把 --service-principal 或 kerberos.servicePrincipal 设为服务器 JAAS 文件中的 principal。',
  kerberosClock: ({ about }) => `运行 Vivarium 的机器与 KDC 的时钟相差过大：${about}`,
  'fix.kerberosClock': '请同步两者的时钟，例如使用 NTP。Kerberos 通常只允许 5 分钟的偏差。',
  kerberosNoKdc: ({ about }) => `没有 Kerberos KDC 应答：${about}`,
  'fix.kerberosNoKdc': '请检查 krb5.conf 中的 realm 及其 kdc，并检查网络。',
  kerberosRefused: ({ server, about }) => `${server} 拒绝了用于 ${about} 的 Kerberos 票据。`,
  'fix.kerberosRefused': '请对照服务器的 JAAS 文件检查该 principal，并检查服务器的 keytab 和时钟。',
  kerberosNotOffered: ({ server }) => `${server} 不提供 Kerberos 登录，或忽略了本次登录。`,
  'fix.kerberosNotOffered': '请检查服务器 JAAS 文件的 "Server" 配置段和服务器日志，或不使用 Kerberos 连接。',
  kerberosOther: ({ server, about }) => `在 ${server} 的 Kerberos 登录失败：${about}`,
  'fix.kerberosOther': '请设置 KRB5_TRACE=/dev/stderr 后启动 Vivarium，查看登录的各个步骤。',
  loginRequired: ({ server }) => `${server} 不处理未登录客户端的请求。`,
  'fix.loginRequired':
    '请在此连接的表单中填写登录信息，或在其配置文件中设置 auth 或 kerberos，scheme 须在服务器的 enforce.auth.schemes 之中。',
  noChroot: ({ about }) => `集群中不存在 chroot ${about}。`,
  'fix.noChroot': '请更正 chroot，或新建这个节点。',
  mayNotRead: ({ about }) => `当前登录身份无权读取 ${about}。`,
  'fix.mayNotRead':
    '请检查用户名和密码：密码错误时，ZooKeeper 仍会接受 digest 登录，之后才拒绝访问。如果两者无误，请申请读取权限。',
  proxyDown: ({ about }) => `代理 ${about} 没有应答，因此服务器状态未知。`,
  'fix.proxyDown': '请启动代理或 ssh -D 隧道，Vivarium 会自动重连。',
  proxyNotSocks: ({ about }) => `${about} 上的程序不是 SOCKS5 代理。`,
  'fix.proxyNotSocks': '请检查代理端口。使用 ssh 时，即 -D 后面的端口。',
  proxyLogin: ({ about }) => `代理 ${about} 拒绝登录。`,
  'fix.proxyLogin': '请检查代理地址中的用户名及其密码。',
  tunnel: '隧道不通，因此服务器状态未知。',
  'fix.tunnel': ({ about }) => `${about}。`,
  retry: '重试',
  'login.title': ({ context }) => `登录 ${context}：`,
  'login.silent': '请查看浏览器中是否已打开登录页面。',
  'login.cancel': '取消登录',
  notForwarded: ({ server }) => `代理无法连接 ${server}。`,
  'fix.notForwarded': '请确认 ZooKeeper 已在那里运行、主机名在代理一端可以解析，且代理允许转发。',
  'fix.jumpHost': '请确认主机名和端口在跳板机上可用，且 ZooKeeper 正在运行。',
  other: ({ server, about }) => `连接 ${server} 失败：${about}`,
  'fix.other': '服务器日志里可能有更多信息。',
  details: '测试连接',
};
