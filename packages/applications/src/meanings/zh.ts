import type { en } from './en.ts';

export const zh: typeof en = {
  line: (name, is) => `${name}：${is}`,
  root: (name) => ({
    is: '它所有 znode 的根。',
    ifDeleted: `${name} 会丢失保存在 ZooKeeper 中的全部内容，可能立即停止，也可能在下次启动时失败。`,
  }),
  other: (name) => ({
    is: '它的一个 znode。',
    ifDeleted: `Vivarium 不知道缺少这个 znode 时 ${name} 会怎样，因此将它视为正在使用。`,
  }),
  ifChanged: (name) => `${name} 会读取这个值。修改后，它可能立即应用新值、覆盖新值，或因此出错。`,
  ifAclChanged: (name) => `如果新的 ACL 不包含 ${name} 自己的身份，它访问这个 znode 时会失败。`,
  inside: (name, root) => `${name}：它的 znode 位于 ${root}。`,
};
