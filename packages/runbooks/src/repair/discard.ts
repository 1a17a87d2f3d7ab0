import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { findLinkedClones, destroyStep, lostQuorumReason } from '../guest/delete.ts'
import { displayName, nameWithVmid, Vmid } from '../shared/guest/read-guest.ts'
import { unprotectStep } from '../shared/guest/unprotect.ts'
import type { ConfiguredGuest, GuestLocation, NodeLiveness } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import { nodesOffDeclaration, nodeName, nodeOffCheck } from '../shared/node/node-off.ts'
import { suggestDirectoryRemoval } from './remove-directory.ts'
import {
  stopIncomingMigrationSteps,
  isLastGuestOfRemovedNode,
  moveConfigStep,
  guestOnTarget,
  removeStaleLockStep,
} from './start-elsewhere.ts'
import { upgradeConfiguredGuest } from './upgrade-configured-guest.ts'

const Input = z.object({ vmid: Vmid, /** An online node, which removes it. */ by: nodeName })
type Input = z.infer<typeof Input>
type Readings = {
  guest: ConfiguredGuest | null
  life: NodeLiveness
  quorate: boolean | null
  leavesFolder: boolean
  /** Storages on which PVE fails to free a container's volume that only the old node has. */
  unfreeable: readonly string[]
  /** Linked clones that depend on this template's disks. */
  neededBy: readonly string[]
}

/**
 * For a container PVE gives up at the first volume that it cannot free. Btrfs and thick LVM fail on a volume that only
 * the old node had (pve-container: src/PVE/LXC.pm, destroy_lxc_container).
 */
const lacksDisk = /No such file or directory|Failed to find logical volume|is not available on node/
const configFileOf = ({ node, kind, vmid }: GuestLocation): string =>
  `/etc/pve/nodes/${node}/${kind === 'lxc' ? 'lxc' : 'qemu-server'}/${vmid}.conf`

/**
 * Removes a guest that a dead or removed node has left. PVE only removes guests on their own node, so the guest is
 * first assigned to another one; disks that were only on the old node are lost with that node.
 */
export const guestDiscard = defineRunbook<Input, Readings>({
  id: 'guest-discard',
  input: Input,
  traits: { abandonsGuest: true },
  async read({ vmid, by }, pve) {
    const guest = await pve.guest.configured(vmid)
    const [life, quorate, leaves] = await Promise.all([
      guest ? pve.node.liveness(guest.node) : ('silent' as const),
      pve.cluster.quorate(by),
      guest ? isLastGuestOfRemovedNode(pve, guest) : false,
    ])
    const storages = guest?.kind === 'lxc' || guest?.template ? await pve.storage.on(by) : []
    const unfreeable = storages
      .filter(({ shared, kind }) => guest?.kind === 'lxc' && !shared && (kind === 'btrfs' || kind === 'lvm'))
      .flatMap(({ storage }) => (guest?.disks?.some(({ volid }) => volid.startsWith(`${storage}:`)) ? [storage] : []))
    // All shared storages are searched, because the template's disks may not be known.
    const shared = storages
      .filter(
        (storage) =>
          storage.shared && storage.active && storage.content.includes(guest?.kind === 'lxc' ? 'rootdir' : 'images'),
      )
      .map(({ storage }) => storage)
    const neededBy = guest?.template ? await findLinkedClones({ ...guest, node: by }, shared, pve) : []
    return { guest: guest && { ...guest }, life, quorate, leavesFolder: leaves, unfreeable, neededBy }
  },
  stored: {
    version: 2,
    upgrade: (old: WithOptional<Readings, 'unfreeable' | 'neededBy'>) => ({
      unfreeable: [],
      neededBy: [],
      ...old,
      guest: old.guest && upgradeConfiguredGuest(old.guest),
    }),
  },
  title: ({ vmid }, { guest }) => say('delete.title', { name: nameWithVmid(vmid, guest) }),
  checks: (input, readings) =>
    readings.guest ? checksFor(input, readings, readings.guest) : [block('exists', say('check.guest-missing'))],
  steps: ({ by }, { guest }) => {
    if (!guest) return []
    const there = guestOnTarget(guest, by)
    const move = moveConfigStep(guest, by)
    return [
      {
        ...move,
        guard: async (pve) => (await move.guard?.(pve)) ?? lostQuorumReason(pve, by),
        undo: { notPossible: say('discard.move-undo', { node: by }) },
      },
      ...(guest.lock === null ? [] : [removeStaleLockStep(there)]),
      ...(guest.isProtected === null ? [] : [...stopIncomingMigrationSteps(guest, by), unprotect(there)]),
      {
        ...destroyStep(there),
        effects: [{ kind: 'deletes-disks', guest: there, by: 'removal', isElsewhere: true }],
        explainFailure: ({ words }) =>
          lacksDisk.test(words) ? say('discard.disk-missing', { node: guest.node, file: configFileOf(there) }) : null,
        // The guest's name is not compared, because it may only have been read at this point.
        guard: async (pve) => {
          const now = await pve.guest.find(guest.vmid)
          if (now?.node !== by || now.status !== 'stopped') return say('delete.changed')
          return lostQuorumReason(pve, by)
        },
      },
    ]
  },
  impact: () => ({ downtime: 'for-good', data: 'lost', says: say('delete.costs') }),
  confirm: ({ vmid }, { guest }) => (guest ? `${guest.node} ${displayName(vmid, guest)}` : String(vmid)),
  declaration: (_, { guest, life }) => guest && nodesOffDeclaration([guest.node], life).says,
  permissions: [
    { privilege: 'Sys.Modify', on: '/' },
    ({ vmid }, { guest }) => [
      { path: `/vms/${vmid}`, privilege: 'VM.Allocate' },
      ...(guest?.isProtected ? [{ path: `/vms/${vmid}`, privilege: 'VM.Config.Options' }] : []),
    ],
  ],
  next: (_, { guest, leavesFolder: leaves }) => (guest && leaves ? [suggestDirectoryRemoval(guest.node)] : []),
})

/**
 * While its node is off, a guest's protection flag can neither be read again nor be turned off, so every plan has this
 * step.
 */
const unprotect = ({ kind, node, vmid }: GuestLocation): Step =>
  unprotectStep({ kind, node, vmid: () => vmid, plannedVmid: vmid }, say('discard.unprotect'))

function checksFor({ by, vmid }: Input, readings: Readings, guest: ConfiguredGuest): RunCheck[] {
  const { life, quorate, unfreeable, neededBy } = readings
  if (guest.node === by)
    return [
      { ...block('node', say('migrate.same', { target: by })), instead: { runbook: 'guest-delete', input: { vmid } } },
    ]
  return listChecks(
    nodeOffCheck(guest.node, life),
    quorateCheck({ quorate }),
    guest.ha.managed && block('ha', say('elsewhere.ha', { state: guest.ha.state ?? '?' })),
    guest.disks === null
      ? warn('disks', say('discard.disks-unknown'))
      : guest.disks
          .filter(({ cdrom }) => !cdrom)
          .map(({ volid }) =>
            volid.startsWith('/')
              ? ok(`disk-${volid}`, say('discard.path', { volid, node: guest.node }))
              : warn(`disk-${volid}`, say('discard.disk', { volid, node: guest.node })),
          ),
    neededBy.length > 0 &&
      block('clones', say('delete.needed', { count: neededBy.length, names: neededBy.join(', ') })),
    guest.template && neededBy.length === 0 && warn('template', say('delete.template')),
    warn('protection', say(guest.isProtected ? 'discard.protected' : 'discard.maybe-protected')),
    unfreeable.length > 0 &&
      warn(
        'by-hand',
        say('discard.by-hand', { storages: unfreeable.join(', '), file: configFileOf(guestOnTarget(guest, by)) }),
      ),
    ok('by', say('discard.by', { by })),
  )
}
