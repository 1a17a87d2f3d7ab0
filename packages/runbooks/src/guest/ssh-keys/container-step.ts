import { onNodes } from '../../channel/manual-step.ts'
import { provenByReceipt } from '../../channel/receipt.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { joinGuestNames } from '../../shared/guest/read-guest.ts'
import { receiptCommand } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { touched } from '../../touched.ts'
import { addKeysCommand, inContainers, renewHostKeysCommand } from './commands.ts'

export type Container = Pick<GuestNow, 'vmid' | 'name'>

/** Those of the containers that run on the node under their names. */
export async function runningContainers(
  node: string,
  wanted: readonly Container[],
  pve: PveReader,
): Promise<Container[]> {
  const rows = await pve.get('/nodes/{node}/lxc', { node })
  return wanted.filter(({ vmid, name }) =>
    rows.some((row) => row.vmid === vmid && row.name === name && row.status === 'running'),
  )
}

type Wanted = {
  node: string
  guests: readonly Container[]
  user: string
  keys: readonly string[]
  renewsHostKeys?: boolean
}

/** Always manual: PVE's API cannot write into a container, and Steward's SSH key must not open guests to anybody. */
export function containerKeysStep({ node, guests, user, keys, renewsHostKeys }: Wanted): Step {
  const vmids = guests.map(({ vmid }) => vmid)
  const [first = 0, ...others] = vmids
  const receipt = `ssh-key-${first}`
  const commands = [
    ...(keys.length > 0 ? [addKeysCommand(user, keys)] : []),
    ...(renewsHostKeys ? [renewHostKeysCommand] : []),
  ]
  return {
    id: `containers-${node}`,
    title: say(keys.length === 0 ? 'ssh-key.step-host-keys' : renewsHostKeys ? 'ssh-key.step-clones' : 'ssh-key.step', {
      user,
      names: joinGuestNames(guests),
    }),
    act: {
      kind: 'person',
      says: say('ssh-key.says', { node }),
      commands: [onNodes([node], [...commands.map((words) => inContainers(vmids, words)), receiptCommand(receipt)])],
      // A VMID may belong to another container by the time the user gets to it.
      isRisky: true,
      touches: [touched.guest({ vmid: first }), ...others.map((vmid) => touched.guest({ vmid }))],
      noEffects: 'acts only inside the guests',
    },
    async guard(pve) {
      const running = await runningContainers(node, guests, pve)
      const missing = guests.filter((guest) => !running.includes(guest))
      return missing.length === 0 ? null : say('ssh-key.gone', { node, names: joinGuestNames(missing) })
    },
    ...provenByReceipt(node, receipt),
    undo: { notPossible: say('ssh-key.undo') },
  }
}
