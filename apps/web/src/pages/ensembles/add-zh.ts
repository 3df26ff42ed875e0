import type { Message } from '../../shared/i18n/message.ts';
import type { en } from './add-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: '添加集群',
  how: '连接信息',
  servers: '连接字符串，或 zoo.cfg 的内容',
  name: '显示名称（可选）',
  tag: '环境标签',
  noTag: '无',
  user: 'digest 登录用户（可选）',
  password: '密码',
  tls: '客户端端口使用 TLS',
  ca: '服务器的 CA 证书（PEM）',
  own: '客户端证书和私钥（PEM，可选）',
  kept: 'Vivarium 将这些信息保存在其数据目录下的文件中，只有你可以读取。密码和私钥不会回传给页面。',
  add: '测试并添加',
  testing: '测试中…',
  added: '已添加。',
  notAdded: '没有服务器通过全部测试，因此未添加。',
  unreadable:
    '未识别出服务器地址。请输入以逗号分隔的 host:port，或粘贴包含 server 行和客户端端口的 zoo.cfg。',
  fromFile: '此 Vivarium 服务器从配置文件读取集群列表。请在该文件的“ensembles:”下添加一项。',
  list: '在此页面添加的集群',
  remove: '移除',
  removeIt: ({ name }) => `移除 ${name}`,
  removeNote:
    'Vivarium 会断开连接并删除连接信息。集群本身不受影响，Vivarium 对该集群的记录仍保留在数据目录中。',
  keep: '取消',
};
