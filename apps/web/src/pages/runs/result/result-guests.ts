import type { CreatedGuest, GuestAccess, GuestRow } from '@steward/contracts'
import { languages } from '@steward/messages'
import { localeOf, type T } from '../../../messages/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'

/** A guest on a result page. `changed`: it existed before. `access` is undefined until checked, null if that failed. */
export type ResultGuest = Omit<CreatedGuest, 'state'> & {
  state: CreatedGuest['state'] | 'changed'
  row: GuestRow | undefined
  access: GuestAccess | null | undefined
}
export type CheckedGuest = ResultGuest & { access: GuestAccess }

export const checkedGuestsOf = (guests: readonly ResultGuest[]): CheckedGuest[] =>
  guests.filter((guest): guest is CheckedGuest => Boolean(guest.access))

/** A container's only known account is root, for which SSH servers take no password. */
export const lacksKey = ({ kind, signIn }: GuestAccess): boolean => kind === 'lxc' && signIn !== 'key'

/** Steward may be unable to reach a network that the user can, so a guest with a key needs no answer. */
export function sshLineOf(access: GuestAccess): string | null {
  const { state, address, user, signIn, answersSsh, refusesSsh } = access
  if (state !== 'running' || address === null || signIn === 'password' || refusesSsh || lacksKey(access)) return null
  return signIn === 'key' || answersSsh ? `ssh ${user === null ? '' : `${user}@`}${address}` : null
}

/** Entries for ~/.ssh/config. */
export const sshConfigOf = (guests: readonly CheckedGuest[]): string[] =>
  guests
    .filter(({ name, access }) => sshLineOf(access) !== null && /^\w[\w.-]*$/.test(name))
    .map(({ name, access: { address, user } }) =>
      [`Host ${name}`, `  HostName ${address}`, ...(user === null ? [] : [`  User ${user}`]), ''].join('\n'),
    )

const namedUpTo = 3

/** The parameters of a sentence about several things: "web-1, web-2 and 4 more". */
export function namesOf(things: readonly { name: string }[], t: T): { names: string; count: number } {
  const count = things.length
  const shown = things.slice(0, count > namedUpTo ? 2 : count).map(({ name }) => sanitizeInlineName(name, 63))
  const last = count > namedUpTo ? t('run:othersCount', { count: count - 2 }) : (shown.pop() ?? '')
  const first = shown.join(languages[localeOf(t)].listSeparator)
  return { names: first === '' ? last : t('run:listAnd', { first, last }), count }
}
