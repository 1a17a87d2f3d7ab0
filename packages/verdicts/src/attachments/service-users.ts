import type { GuestAttachments, Sandbox } from '@steward/pve-format'

/** `name` is null for an ID without an account, as inside Docker. `program` is what it runs, if anything. */
export type GuestUser = { uid: number; gid: number; groups: number[]; name: string | null; program: string | null }

/** Accounts and programs that most systems have, whatever they are for. */
const systemAccount =
  /^(?:systemd-.+|_.+|messagebus|dbus|postfix|Debian-exim|sshd|syslog|polkitd|avahi|chrony|ntp(?:sec)?|statd|rpc|daemon|uuidd|dnsmasq|dhcpcd|colord|rtkit|man|bin|sys|sync|games|lp|mail|news|uucp|proxy|backup|list|irc|tss)$/
const loginProgram =
  /^(?:systemd|\(sd-pam\)|sshd.*|-?(?:ba|z|da|a)?sh|login|sudo|su|tmux.*|screen|sleep|nano|vim?|less|top)$/
/** These work for an application, and rarely touch its files. */
const helper =
  /^(?:postgres|mysql|mariadb|redis|valkey|mongo|memcache|mosquitto|caddy|nginx|nobody|netdata|prometheus|zabbix)/
/** SSH, mail, DNS, the portmapper and LLMNR. */
const systemPorts = new Set([22, 25, 53, 111, 5355])

export function userOf(uid: number, { accounts, processes, groups }: GuestAttachments): GuestUser {
  const account = accounts.find((other) => other.uid === uid)
  const own = processes.filter((other) => other.uid === uid)
  const gid = own[0]?.gid ?? account?.gid ?? uid
  const listed = groups.flatMap((group) => (account && group.members.includes(account.name) ? group.gid : []))
  return {
    uid,
    gid,
    groups: [gid, ...(own[0]?.groups ?? listed)],
    name: account?.name ?? null,
    program: uid === 0 ? null : (own.find(({ name }) => !loginProgram.test(name))?.name ?? null),
  }
}

export const userLabel = ({ name, uid }: Pick<GuestUser, 'name' | 'uid'>): string => name ?? `UID ${uid}`

const letters = (name: string | null): string => (name ?? '').toLowerCase().replaceAll(/[^a-z]/g, '')

function areAlike(name: string | null, other: string | null): boolean {
  const [a, b] = [letters(name), letters(other)]
  return a.length >= 3 && b.length >= 3 && (a.includes(b) || b.includes(a))
}

/**
 * The sandboxed program, and whether it is the service: a user may run several, of which only one needs the path. The
 * service is the only program, or the only one that is named like the guest or its user.
 */
export function sandboxedProgramOf(
  { inside, outside }: Sandbox,
  user: GuestUser,
  guestName: string,
): { program: string | null; isService: boolean } {
  const isProgram = (name: string) => !loginProgram.test(name)
  const isNamesake = (name: string) => areAlike(name, guestName) || areAlike(name, user.name)
  const namesake = inside.find(isNamesake)
  return {
    program: namesake ?? inside.find(isProgram) ?? inside[0] ?? user.program,
    isService: !outside.filter(isProgram).some((name) => namesake === undefined || isNamesake(name)),
  }
}

/** Root has 2, so it is the service's user unless another one runs more than a database or a proxy. */
function scoreOf(user: GuestUser, guestName: string, { sockets }: GuestAttachments): number {
  if (user.uid === 0) return 2
  if (user.program === null) return 0
  if (areAlike(user.name, guestName) || areAlike(user.program, guestName)) return 5
  if (helper.test(user.program) || (user.uid !== 65_534 && helper.test(user.name ?? ''))) return 1
  return sockets.some(({ uid, port }) => uid === user.uid && !systemPorts.has(port)) ? 4 : 3
}

/** The users who may need a share or device. The first is most likely the one that runs the guest's service. */
export function guestUsersOf(inside: GuestAttachments, guestName: string): GuestUser[] {
  const uids = new Set([0, ...[...inside.processes, ...inside.accounts].map(({ uid }) => uid)])
  return [...uids]
    .map((uid) => userOf(uid, inside))
    .filter(({ name, uid, program }) => !systemAccount.test(name ?? '') && (uid !== 65_534 || program !== null))
    .map((user) => ({ user, score: scoreOf(user, guestName, inside) }))
    .toSorted((a, b) => b.score - a.score || a.user.uid - b.user.uid)
    .map(({ user }) => user)
}
