import type { SettingsPlace } from '../connections/connection.ts';
import {
  CONTAINER_HOSTS,
  type Diagnosis,
  DOCKER_ADD_HOST,
  formatExpiry,
  type MistakeTexts,
  type ProblemTexts,
  type SettingNames,
} from './problem-text.ts';

const NAMES: SettingNames = {
  ca: { form: '“服务器的 CA 证书”', file: ' tls.ca ', flags: ' --client-config 文件中的 trust store ' },
  certificate: {
    form: '“客户端证书和私钥”',
    file: ' tls.cert 和 tls.key ',
    flags: ' --client-config 文件中的 key store ',
  },
  credentials: { form: '“凭据”下', file: '配置文件的 auth 下', flags: ' --client-config 文件中' },
  servicePrincipal: {
    form: '“服务器的 principal”',
    file: ' kerberos.servicePrincipal ',
    flags: ' --service-principal ',
  },
};

function refusalFix(about: string): string {
  if (about === 'forward') return '请重新启动端口转发，或启动发布该端口的容器。';
  if (about === 'kubernetes') return '这个地址指向 Vivarium 自己的 Pod。请改填 ZooKeeper 的 Service 名称。';
  if (about === 'docker' || about === 'podman')
    return `这个地址指向 Vivarium 自己的容器。服务器在宿主机上时，请改填 ${CONTAINER_HOSTS[about]}${about === 'docker' ? `（在 Linux 上需要 ${DOCKER_ADD_HOST}）` : ''}；在其他容器里时，请加入它的网络并填写容器名。`;
  if (about === 'pagePort')
    return '请检查端口，并确认 ZooKeeper 已在那里运行。Vivarium 占用了 8080 端口，而单机模式的 ZooKeeper 3.5 至 3.9 在 AdminServer 无法绑定该端口时会退出。如果是这种情况，请给 Vivarium 换一个端口（例如 --port 8180），再启动 ZooKeeper。';
  return '请检查端口，并确认 ZooKeeper 已在那里运行。';
}

function describeExpiry(server: string, about: string, place: SettingsPlace): Diagnosis | null {
  const expiry = formatExpiry(about);
  if (expiry === null) return null;
  return {
    cause: `此连接的客户端证书已于 ${expiry} 过期，${server} 未接受连接。`,
    fix: `请在${NAMES.certificate[place]}里换上新的证书和私钥。`,
  };
}

export const zhProblems: ProblemTexts = {
  noAddress: ({ server, about }) => ({
    cause: `找不到 ${server}：无法解析该主机名。`,
    fix:
      about === 'kubernetes'
        ? '请检查拼写。Service 在其他命名空间时，请写成 SERVICE.NAMESPACE。'
        : '请检查拼写，以及运行 Vivarium 的机器的 DNS 和 VPN。Kubernetes 中的域名只能在其集群内部解析。',
  }),
  noNameServer: ({ server }) => ({
    cause: `查询 ${server} 时没有 DNS 服务器响应。`,
    fix: '请检查运行 Vivarium 的机器的 DNS 和 VPN。',
  }),
  refused: ({ server, about, reason }) => {
    const podStatus = reason?.code === 'nothingListens' ? reason.podStatus : undefined;
    if (podStatus !== undefined)
      return {
        cause: `${server} 没有服务在监听（Pod 状态：${podStatus}）。`,
        fix: '请用 "kubectl describe pod" 查看该 Pod。',
      };
    return {
      cause: about === 'forward' ? `转发端口 ${server} 已关闭。` : `${server} 没有服务在监听。`,
      fix: refusalFix(about),
    };
  },
  noAnswer: ({ server, about }) => ({
    cause: `${server} 没有响应。`,
    fix:
      about === 'accepted'
        ? '该端口已接受连接。请检查服务器是否过载或暂停，以及此连接的 TLS 设置是否与该端口一致。'
        : '请检查地址和防火墙。',
  }),
  noRoute: ({ server }) => ({
    cause: `没有到 ${server} 的路由。`,
    fix: '请检查网络或 VPN。',
  }),
  notTls: ({ server, place }) => ({
    cause: `此连接使用 TLS，但 ${server} 不支持。`,
    fix: `请连接服务器的 secureClientPort，或${{ form: '取消勾选“客户端端口使用 TLS”', file: '从配置文件中删除 tls', flags: '在 --client-config 文件中关闭 TLS' }[place]}。`,
  }),
  expired: ({ server }) => ({
    cause: `${server} 的证书已过期。`,
    fix: '请在服务器上更新证书。',
  }),
  notYetValid: ({ server }) => ({
    cause: `${server} 的证书尚未生效。`,
    fix: '请比较服务器与 Vivarium 所在机器的时钟。',
  }),
  selfSigned: ({ server, place }) => ({
    cause: `${server} 使用自签名证书，而该证书不受信任。`,
    fix: `请把${NAMES.ca[place]}设为这台服务器的证书。`,
  }),
  unknownCa: ({ server, place }) => ({
    cause: `签发 ${server} 证书的 CA 不受信任。`,
    fix: `请把${NAMES.ca[place]}设为签发该证书的 CA 的证书。`,
  }),
  wrongName: ({ server, about, asked, place }) => ({
    cause: `${server} 的证书属于 ${about}，而不是 ${asked}。`,
    fix: `请用证书中列出的主机名连接${{ form: '，或把它填入“服务器证书中的主机名”', file: '，或把 tls.serverName 设为该名称', flags: '' }[place]}。`,
  }),
  clientCertificate: ({ server, about, place }) =>
    describeExpiry(server, about, place) ?? {
      cause: `${server} 要求提供它信任的客户端证书。`,
      fix: `请在${NAMES.certificate[place]}里提供服务器信任的证书。`,
    },
  handshake: ({ server, about, place }) => ({
    cause: `${server} 拒绝了 TLS 握手：${about}。`,
    fix: `如果服务器要求客户端证书，请在${NAMES.certificate[place]}里提供。`,
  }),
  ownFiles: ({ about, place }) => ({
    cause: `此连接的证书、密钥或密码无法使用。${about}`,
    fix: place === 'form' ? '请编辑此连接并更正。' : '请更正该文件，Vivarium 每次连接时都会重新读取。',
  }),
  wantsTls: ({ server, place }) => ({
    cause: `${server} 要求 TLS，但此连接未启用 TLS。`,
    fix: `请${{ form: '勾选“客户端端口使用 TLS”', file: '在配置文件中添加 tls', flags: '用 --connect-config FILE 或 --client-config FILE 配置 TLS' }[place]}，或改连不使用 TLS 的端口。`,
  }),
  closed: ({ server, about, place }) =>
    describeExpiry(server, about, place) ?? {
      cause: `${server} 没有响应就关闭了连接。`,
      fix: '请统计本机发起的连接数，maxClientCnxns 默认允许 60 个。服务端日志中出现“Too many connections”即可确认。如果端口经隧道、代理或 Docker 转发，也可能是后面的服务器已停止。',
    },
  notZooKeeper: ({ server }) => ({
    cause: `${server} 上的服务不是 ZooKeeper。`,
    fix: '请检查端口。客户端端口通常是 2181。',
  }),
  notServing: ({ server }) => ({
    cause: `${server} 正在运行，但不处理请求：它还在启动，或尚未加入多数派。`,
    fix: '请检查是否有过半数成员在运行。如果是，请在它们的日志中查找选不出 leader 的原因。',
  }),
  credentials: ({ server, place }) => ({
    cause: `${server} 拒绝了凭据：用户名或密码错误。`,
    fix: `请在${NAMES.credentials[place]}更正用户名或密码。`,
  }),
  noSasl: ({ server }) => ({
    cause: `${server} 不支持 SASL DIGEST-MD5 认证。`,
    fix: '请在服务器的 JAAS 文件中添加 "Server" 配置段；ZooKeeper 3.9.6 及以上版本还需要 -Dzookeeper.fips-mode=false。',
  }),
  kerberosModule: () => ({
    cause: 'Kerberos 需要 koffi 包，但无法加载它。',
    fix: '请在安装 Vivarium 的目录运行 "npm install koffi"；如果 Vivarium 是全局安装的，请加上 -g。',
  }),
  kerberosLibrary: () => ({
    cause: 'Kerberos 需要 MIT Kerberos 的 GSSAPI 库，但无法加载它。',
    fix: '请在运行 Vivarium 的机器上安装 libgssapi-krb5-2（Debian、Ubuntu）、krb5-libs（Red Hat、Alpine）或 krb5（Homebrew）。',
  }),
  kerberosNoTicket: ({ about }) => ({
    cause: `没有有效的 Kerberos 票据：${about}`,
    fix: '请以运行 Vivarium 的用户执行 kinit，或改用 keytab。执行 kinit 后无需重启。',
  }),
  kerberosKeytab: ({ about }) => ({
    cause: `keytab 中没有该 principal 的有效密钥：${about}`,
    fix: '请对照 "klist -k" 的输出检查 principal，或重新导出 keytab。',
  }),
  kerberosPrincipal: ({ about }) => ({
    cause: `KDC 不接受该 principal：${about}`,
    fix: '请检查名称和 realm，并确认它没有被锁定。',
  }),
  kerberosService: ({ server, about, place }) => ({
    cause: `KDC 中没有 ${server} 的 principal：${about}`,
    fix: `请把${NAMES.servicePrincipal[place]}设为服务器 JAAS 文件中的 principal。`,
  }),
  kerberosClock: ({ about }) => ({
    cause: `运行 Vivarium 的机器与 KDC 的时钟相差过大：${about}`,
    fix: '请同步两者的时钟，例如使用 NTP。Kerberos 通常只允许 5 分钟的偏差。',
  }),
  kerberosNoKdc: ({ about }) => ({
    cause: `没有 Kerberos KDC 响应：${about}`,
    fix: '请检查 krb5.conf 中的 realm 及其 kdc，并检查网络。',
  }),
  kerberosRefused: ({ server, about }) => ({
    cause: `${server} 拒绝了用于 ${about} 的 Kerberos 票据。`,
    fix: '请对照服务器的 JAAS 文件检查该 principal，并检查服务器的 keytab 和时钟。',
  }),
  kerberosNotOffered: ({ server }) => ({
    cause: `${server} 不支持 Kerberos 认证，或忽略了 Vivarium 的请求。`,
    fix: '请检查服务器 JAAS 文件的 "Server" 配置段和服务端日志，或不使用 Kerberos 连接。',
  }),
  kerberosOther: ({ server, about }) => ({
    cause: `与 ${server} 的 Kerberos 认证失败：${about}`,
    fix: '请设置 KRB5_TRACE=/dev/stderr 后启动 Vivarium，查看认证的各个步骤。',
  }),
  loginRequired: ({ server, place }) => ({
    cause: `${server} 要求认证。`,
    fix: `请在${NAMES.credentials[place]}添加凭据，或使用 Kerberos。scheme 须在服务器的 enforce.auth.schemes 之中。`,
  }),
  noChroot: ({ about }) => ({
    cause: `集群中不存在 chroot ${about}。`,
    fix: '请更正 chroot，或新建这个节点。',
  }),
  mayNotRead: ({ about }) => ({
    cause: `当前凭据无权读取 ${about}。`,
    fix: '请检查用户名和密码：密码错误时，ZooKeeper 仍会接受 digest 凭据，之后才拒绝访问。如果两者无误，请申请读取权限。',
  }),
  proxyDown: ({ about }) => ({
    cause: `代理 ${about} 没有响应，因此服务器状态未知。`,
    fix: '请启动代理或 ssh -D 隧道，Vivarium 会自动重连。',
  }),
  proxyNotSocks: ({ about }) => ({
    cause: `${about} 上的程序不是 SOCKS5 代理。`,
    fix: '请检查代理端口。使用 ssh 时，即 -D 后面的端口。',
  }),
  proxyLogin: ({ about }) => ({
    cause: `代理 ${about} 拒绝了凭据。`,
    fix: '请检查代理地址中的用户名及其密码。',
  }),
  tunnel: ({ about }) => ({
    cause: '隧道不通，因此服务器状态未知。',
    fix: `${about}。`,
  }),
  notForwarded: ({ server, about, reason }) =>
    reason === undefined
      ? {
          cause: `代理无法连接 ${server}。`,
          fix: '请确认 ZooKeeper 已在那里运行、主机名在代理一端可以解析，且代理允许转发。',
        }
      : { cause: `${about}。`, fix: '请确认主机名和端口在跳板机上可用，且 ZooKeeper 正在运行。' },
  other: ({ server, about }) => ({
    cause: `连接 ${server} 失败：${about}`,
    fix: '详情请查看服务端日志。',
  }),
};

export const zhMistakes: MistakeTexts = {
  noCa: (place) => `在${NAMES.ca[place]}里没有找到 PEM 证书。`,
  noCertificate: (place) => `在${NAMES.certificate[place]}里没有找到 PEM 证书。证书和私钥都需要提供。`,
  noKey: (place) => `在${NAMES.certificate[place]}里没有找到私钥。证书和私钥都需要提供。`,
  encryptedKey: (place) =>
    `${NAMES.certificate[place].trimStart()}里的私钥已加密。${place === 'form' ? '请改为粘贴 "openssl pkey -in KEY_FILE" 的输出。' : '请检查私钥的密码。'}`,
  keyMismatch: (place) => `${NAMES.certificate[place].trimStart()}里的私钥与证书不匹配。`,
  jumpHost: () => '“跳板机”应写成 HOST、USER@HOST 或 USER@HOST:PORT。密钥和其他选项请写在 ~/.ssh/config 中。',
  proxyUser: () => '填写代理密码时必须同时指定用户。请把代理写成 socks5://USER@HOST:PORT。',
};
