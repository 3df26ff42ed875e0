/** The texts for znodes that an application does not describe itself. */
export const en = {
  line: (name: string, is: string) => `${name}: ${is}`,
  root: (name: string) => ({
    is: 'the root of its znodes.',
    ifDeleted: `${name} loses everything that it keeps in ZooKeeper. It can stop at once, or fail at its next start.`,
  }),
  other: (name: string) => ({
    is: 'one of its znodes.',
    ifDeleted: `Vivarium does not know what ${name} does without this znode, so it counts as in use.`,
  }),
  ifChanged: (name: string) =>
    `${name} reads this value. It can act on a change at once, overwrite it, or fail on it.`,
  ifAclChanged: (name: string) => `${name} fails on this znode if the new ACL leaves out its own identity.`,
  inside: (name: string, root: string) => `${name}: its znodes are at ${root}.`,
};
