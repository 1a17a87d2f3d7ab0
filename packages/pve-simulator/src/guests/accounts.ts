import { distributionOf } from '../guest-system/distributions.ts'
import type { Guest } from '../world/guest.ts'

const homeOf = (user: string): string => (user === 'root' ? '/root' : `/home/${user}`)
const usersOf = ({ config }: Guest): string[] => [...new Set(['root', String(config.ciuser ?? 'root')])]

/** A guest has root and its cloud-init user. */
export const passwdOf = (guest: Guest): string | undefined =>
  distributionOf(guest).id === 'mswindows'
    ? undefined
    : usersOf(guest)
        .map((user, index) => `${user}:x:${index * 1000}:${index * 1000}::${homeOf(user)}:/bin/bash\n`)
        .join('')

/** Simulates the commands that add SSH keys or replace the host keys. Returns false for any other. */
export function changeSshKeys(guest: Guest, command: string): boolean {
  const { files, vmid, startedAt } = guest
  const [, user = 'root', keys] = /authorized_keys.*?(?: -- (\S+))? sh '?(.*)\\n'?$/.exec(command) ?? []
  if (keys !== undefined) {
    if (!usersOf(guest).includes(user)) throw new Error(`su: user ${user} does not exist`)
    const file = `${homeOf(user)}/.ssh/authorized_keys`
    const lines = new Set([...(files.get(file) ?? '').split('\n'), ...keys.split('\\n')].filter(Boolean))
    files.set(file, `${[...lines].join('\n')}\n`)
    return true
  }
  if (!command.includes('ssh-keygen -A')) return false
  files.set('/etc/ssh/ssh_host_ed25519_key.pub', `ssh-ed25519 AAAA${vmid}${startedAt} root@guest\n`)
  return true
}
