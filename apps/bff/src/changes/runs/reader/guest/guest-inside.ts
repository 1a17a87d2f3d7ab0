import type { GuestInspection } from '@steward/pve-format'
import { parseGuestInspection, type GuestLocation, type GuestReader } from '@steward/runbooks'
import { maySystemRun } from '@steward/verdicts/dependencies'
import { readGuestInterfaces } from '../../../../health/symptoms/context.ts'
import { onLinkSourceOf } from '../../../../runtime/local-network.ts'
import { inspectVm } from '../../../../channel/inspect-guest.ts'
import type { ReaderContext } from '../reader-context.ts'
import type { ShellReads } from '../shell-reads.ts'
import { readConfig } from './guest-config.ts'

/** The signs that the system inside a guest works. */
export function insideReads(
  { api, uncachedApi, clock, cluster, user, fetchData }: ReaderContext,
  shell: ShellReads,
): Pick<GuestReader, 'maySystemRun' | 'inspect' | 'isInOwnSubnet'> {
  async function runScript(guest: GuestLocation): Promise<GuestInspection | null> {
    const { kind, node, vmid } = guest
    if (kind === 'lxc' && (await shell({ name: 'guest-inspection-enabled' }, node))?.output.trim() !== 'yes')
      return null
    const output =
      kind === 'lxc'
        ? (await shell({ name: 'guest-inspection-run', vmid }, node))?.output
        : await inspectVm({
            api: uncachedApi(),
            clock,
            guest,
            permissions: cluster.userAccess.get(user)?.permissions ?? {},
          })
    return typeof output === 'string' ? parseGuestInspection(output) : null
  }

  return {
    isInOwnSubnet: async (address) => onLinkSourceOf(address) !== null,
    async maySystemRun(guest) {
      const status = await fetchData('qemuStatus', { node: guest.node, vmid: guest.vmid })
      return maySystemRun((await readConfig(api(), guest)).values, status)
    },
    async inspect(guest) {
      const inside = (await runScript(guest)) ?? undefined
      return { inside, interfaces: inside?.interfaces ? undefined : await readGuestInterfaces(api(), guest) }
    },
  }
}
