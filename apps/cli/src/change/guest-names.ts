import type { GuestRow } from '@steward/contracts'
import { CommandError } from './exit-status.ts'
import type { Session } from './session.ts'

const isName = (value: unknown): value is string => typeof value === 'string' && /[a-z]/i.test(value)

/** Replaces the names of guests in `vmid` and `vmids` with their VMIDs. */
export async function withVmids(
  input: Readonly<Record<string, unknown>>,
  { api, t }: Pick<Session, 'api' | 't'>,
): Promise<object> {
  const { vmid, vmids } = input
  if (![vmid, vmids].flat().some(isName)) return input
  const { rows } = await api<{ rows: GuestRow[] }>('/guests')
  function resolve(name: unknown): unknown {
    if (!isName(name)) return name
    const found = rows.flatMap((row) => (row.name === name ? row.vmid : []))
    if (found.length === 1) return found[0]
    throw new CommandError(
      'badInput',
      t(found.length === 0 ? 'no-guest' : 'several-guests', { name, vmids: found.join(', ') }),
    )
  }
  return {
    ...input,
    ...(isName(vmid) && { vmid: resolve(vmid) }),
    ...(Array.isArray(vmids) && { vmids: vmids.map(resolve) }),
  }
}
