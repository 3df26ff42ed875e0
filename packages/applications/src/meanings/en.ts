/** The texts for znodes that an application does not describe itself. */
export const en = {
  line: (name: string, is: string) => `${name}: ${is}`,
  root: (name: string) => ({
    is: 'its root znode.',
    ifDeleted: `${name} loses everything that it stores in ZooKeeper. It may stop immediately or fail on its next startup.`,
  }),
  other: (name: string) => ({
    is: 'one of its znodes.',
    ifDeleted: `Vivarium does not know how ${name} behaves without this znode, so the znode is treated as in use.`,
  }),
  ifChanged: (name: string) =>
    `${name} reads this value. If you change it, ${name} may apply the change immediately, overwrite it, or fail.`,
  ifAclChanged: (name: string) =>
    `${name} loses access to this znode if the new ACL does not include its identity.`,
  inside: (name: string, root: string) => `${name}: its znodes are under ${root}.`,
};
