import type { Realm } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../../api/index.ts'

// Every PVE has these two; they are offered when the list cannot be read.
const always: readonly Realm[] = [
  { realm: 'pam', type: 'pam', comment: null, isDefault: false, usable: true },
  { realm: 'pve', type: 'pve', comment: null, isDefault: false, usable: true },
]

/** A cluster's realms. `realms` use a password; `openId` realms sign in at their provider's page. */
export function useRealms(cluster: string) {
  const query = useQuery({ ...apiQuery('listRealms', { params: { cluster } }), enabled: cluster !== '' })
  const all = query.data ?? []
  const withPassword = all.filter(({ usable }) => usable)
  const realms = withPassword.length > 0 ? withPassword : always
  return {
    realms,
    openId: all.filter(({ type }) => type === 'openid'),
    unread: query.isError,
    first: (realms.find(({ isDefault }) => isDefault) ?? realms[0])?.realm ?? 'pam',
  }
}
