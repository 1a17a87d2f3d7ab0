/** Ways out that several checks share. */
import { propertiesOf, type InputOf, traitsOf } from '@steward/contracts'
import { say } from '../say.ts'
import { either, field, form, page, plan, steps, type Blocked, type Offer } from './builders.ts'
import { creationLocks } from './creation-locks.ts'

const ofGuest =
  <const More extends object>(more: More) =>
  ({ vmid }: Blocked) =>
    vmid === null ? null : { vmid, ...more }
const ofNode = ({ node }: Blocked) => (node === null ? null : { node })
const orGuests = (offer: Offer): Offer => either(offer, page('guests'))
const orNodes = (offer: Offer): Offer => either(offer, page('nodes'))

const power = (action: InputOf<'guest-power'>['action'] & ('start' | 'stop' | 'shutdown' | 'resume')) =>
  orGuests(plan(`way.${action}`, 'guest-power', ofGuest({ action })))

export const start = power('start')
export const stop = power('stop')
export const resume = power('resume')
export const shutDown = steps('shutdown', power('shutdown'))
export const unlock = steps('unlock', orGuests(plan('way.unlock', 'guest-clear-lock', ofGuest({}))))
export const unprotect = orGuests(plan('way.unprotect', 'guest-config', ofGuest({ protection: false })))
export const disableKvm = plan('way.disable-kvm', 'guest-config', ofGuest({ kvm: false }))
export const removeRemains = orGuests(plan('way.remove-guest', 'guest-delete', ofGuest({ halfMade: true })))
export const discardMemory = plan('way.discard-memory', 'guest-discard-hibernation', ofGuest({}))
export const clearHaError = either(
  plan('way.clear-ha-error', 'ha-clear-error', ofGuest({ wanted: 'stopped' })),
  page('ha'),
)
export const setUpAgent = orGuests(plan('way.agent', 'guest-agent', ofGuest({})))
export const backUp = either(form('way.backup', 'guest-backup', ofGuest({})), page('backups'))
export const deleteNewerSnapshots = steps('delete-all-snapshots', page('guest-snapshots'))
export const bringBackAnyway: Offer = ({ runbook, input }) => ({
  kind: 'plan',
  label: say('way.delete-all-snapshots-first'),
  runbook,
  input: { ...input, deleteNewer: true },
})

export const wake = orNodes(plan('way.wake', 'node-wake', ofNode))
export const emptyNode = plan('way.empty-node', 'node-empty', ofNode)
export const discardNetwork = orNodes(plan('way.discard-network', 'network-discard', ofNode))
/** Not by maintenance mode: a node in it may never confirm that HA is disarmed (pve-ha-manager: src/PVE/HA/LRM.pm). */
export const moveHaGuests: Offer = ({ params: { haGuestsOn: id, haGuest: vmid } }) =>
  typeof id === 'string'
    ? {
        kind: 'form',
        runbook: 'guest-migrate',
        input: vmid === undefined ? {} : { vmid },
        label: say('way.move-ha-guests'),
      }
    : null
export const disarmHa = either(
  moveHaGuests,
  steps(
    'disarm-ha',
    plan('way.disarm-ha', 'ha-disarm', () => ({ mode: 'ignore' })),
  ),
)
export const armHa = plan('way.arm-ha', 'ha-arm', () => ({}))
export const leaveHaRule = steps('leave-ha-rule', page('ha'))
export const removeQdevice = plan('way.remove-qdevice', 'qdevice-remove', () => ({}))
export const refreshPackages = plan('way.refresh-packages', 'packages-refresh', () => ({}))
export const createCluster = form('way.create-cluster', 'cluster-create')

export const otherStorage = field('storage', 'source')
export const otherNode = field('target', 'targets')
export const otherVmid = field('newid', 'first', 'vmid')
export const unprotectBackup = plan('way.unprotect', 'backup-protect', ({ node, input: { volid } }) =>
  node !== null && typeof volid === 'string' ? { node, volid, protected: false } : null,
)
export const resumeReplication = plan('way.resume', 'replication-edit', ({ params: { id } }) => ({
  id: String(id),
  enabled: true,
}))

/** The list in which an entry is released. Pools, HA groups and roles can be in use. */
export const usersOfEntry: Offer = (blocked) => {
  const { fields } = blocked
  return page(fields.includes('poolid') ? 'pools' : fields.includes('group') ? 'ha' : 'users')(blocked)
}

/** A check that lists several things offers the first; the next plan then offers the second. */
const firstOf = (list: unknown): string | null => (typeof list === 'string' && list.split(', ')[0]) || null

export const editStorage = either(
  form('way.edit-storage', 'storage-edit', ({ params }) => {
    const storage = firstOf(params['storage'] ?? params['storages'])
    return storage === null ? null : { storage }
  }),
  page('storages'),
)
export const addStorage = form('way.add-storage', 'storage-add')
export const wakeOffline = orNodes(
  plan('way.wake', 'node-wake', ({ params }) => {
    const node = firstOf(params['names'])
    return node === null ? null : { node }
  }),
)
export const moveDisk = either(form('way.move-disk', 'guest-disk-move', ofGuest({})), page('guests'))
export const addDisk = either(form('way.add-disk', 'guest-disk-add', ofGuest({})), page('guests'))
export const addCloudInitDrive = orGuests(
  form('way.add-cloud-init', 'guest-system-drive', ofGuest({ drive: 'cloudinit' })),
)
export const removeDevice = plan('way.remove-device', 'guest-device-remove', ({ vmid, params: { device } }) =>
  vmid !== null && /^(usb|hostpci)\d+$/.test(String(device)) ? { vmid, key: String(device) } : null,
)
export const deleteSnapshot = plan('way.delete-snapshot', 'guest-snapshot-delete', ({ vmid, params }) => {
  const name = firstOf(params['snapshots'] ?? params['names'])
  return vmid === null || name === null ? null : { vmid, name }
})
export const updateAlone = plan('way.update-alone', 'guest-update', ofGuest({}))
export const updateApplicationAlone = plan(
  'way.update-application',
  'application-update',
  ({ vmid, input: { name } }) => (vmid === null || typeof name !== 'string' ? null : { vmid, name }),
)
export const checkForUpdates = plan('way.check-for-updates', 'guest-update-check', ({ vmid }) =>
  vmid === null ? null : { vmids: [vmid] },
)
export const updateNode = either(form('way.page-node-updates', 'node-update', ofNode), page('nodes'))
export const editInterface = either(
  form('way.page-node-network', 'network-edit', ({ node, params: { name } }) =>
    node === null ? null : { node, name: String(name) },
  ),
  page('nodes'),
)

/** A hibernated guest and one that was never finished cannot simply be unlocked. */
export const endLock: Offer = (blocked) => {
  const { lock } = blocked.params
  if (lock === 'suspended') return resume(blocked)
  return (creationLocks.has(String(lock)) ? removeRemains : unlock)(blocked)
}

/** For a guest that ignores its shutdown. */
export const stopAndRemove = plan('way.stop-and-remove', 'guest-delete', ({ runbook, input, vmid }) =>
  traitsOf(runbook).guestData === 'removed' && vmid !== null ? { ...input, vmid, stop: true } : null,
)

/** A user who shuts down a node that the others cannot do without is usually about to shut down all of them. */
export const shutDownEverything = plan('way.shut-down-everything', 'cluster-shutdown', ({ input }) => {
  const inputs = Array.isArray(input['runs']) ? input['runs'].map((run) => propertiesOf(run)['input']) : [input]
  return inputs.some((one) => propertiesOf(one)['command'] === 'shutdown') ? {} : null
})
