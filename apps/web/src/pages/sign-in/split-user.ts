/**
 * "lena@pve" typed as the user name means the realm too. Any other ending is part of the name: users of LDAP and Active
 * Directory often have their mail address as their name.
 */
export function splitUser(
  typed: string,
  chosen: string,
  realms: readonly string[],
): { username: string; realm: string } {
  const [, username, realm = ''] = /^(.+)@([^@]+)$/.exec(typed.trim()) ?? []
  return username !== undefined && realms.includes(realm)
    ? { username, realm }
    : { username: typed.trim(), realm: chosen }
}
