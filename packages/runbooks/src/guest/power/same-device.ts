import { isPveTrue, parseWithDefaultKey } from '@steward/pve-format'
import type { GuestNow, PveReader } from '../../pve-reader.ts'

/** Another container that asks for a device by its old name, and the change that gives it the new one. */
export type StaleDevice = {
  name: string
  input: { vmid: number; key: string; path: string; forAll: boolean; readOnly: boolean; group?: number }
}

const deviceOf = (key: string, line: string | null) =>
  line !== null && /^dev\d+$/.test(key) ? parseWithDefaultKey(line, 'path') : null

/** A device has a new name for all containers of its node, but the others only fail at their next start. */
export async function findStaleDevices(
  guest: GuestNow,
  changes: readonly { key: string; from: string | null; to: string | null }[],
  pve: PveReader,
): Promise<StaleDevice[]> {
  const renamed = new Map(
    changes.flatMap(({ key, from, to }) => {
      const [before, after] = [deviceOf(key, from)?.value, deviceOf(key, to)?.value]
      return before && after && before !== after && before.startsWith('/dev/dri/') ? [[before, after]] : []
    }),
  )
  if (renamed.size === 0) return []
  const inputs = pve.safety.knownConfigs().flatMap(({ vmid, values }) =>
    Object.entries(values).flatMap(([key, line]) => {
      const device = deviceOf(key, line)
      const path = renamed.get(device?.value ?? '')
      if (!device || path === undefined || vmid === guest.vmid) return []
      const { gid, mode, 'deny-write': readOnly } = device.options
      return {
        vmid,
        key,
        path,
        forAll: mode === '0666',
        readOnly: isPveTrue(readOnly),
        ...(gid && { group: Number(gid) }),
      }
    }),
  )
  const neighbours = inputs.length > 0 ? await pve.node.guests(guest.node) : []
  return inputs.flatMap((input) => {
    const other = neighbours.find(({ vmid, template }) => vmid === input.vmid && !template)
    return other ? { name: other.name, input } : []
  })
}
