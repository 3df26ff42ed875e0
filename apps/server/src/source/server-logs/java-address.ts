/** Returns the host of an address as Java prints it: `/10.0.0.1:2181`, `zk/10.0.0.1:2181`, `/[::1]:2181`. */
export function hostOf(address: string, hasPort = true): string {
  const [name = '', ip = ''] = (hasPort ? address.replace(/:\d+$/, '') : address).split('/');
  return (ip === '' || ip === '<unresolved>' ? name : ip).replace(/^\[|\]$/g, '');
}

/** Returns `host:port` with the name that was configured, or with the IP address if there is none. */
export function dialledAddress(address: string): string {
  return address.replace(/^\//, '').replace(/\/.*(?=:\d+$)/, '');
}
