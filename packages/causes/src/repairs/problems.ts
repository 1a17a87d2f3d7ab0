import type { InputOf } from '@steward/contracts'
import type { Context } from '../context.ts'
import { form, page, plan, type RepairBuilder, valueOf } from './builders.ts'
import { startService } from './cluster.ts'

// Repairs that need the parameters of a problem.

export const fixSettings = plan('fix', 'guest-fix', (context) => ({
  vmid: context.vmid,
  rule: valueOf(context, 'rule'),
}))
export const showTaskLog = page('show-log', 'activity/{{upid}}')
export const openChange = page('open-change', 'runs/{{run}}')
export const editInterface = form('edit-interface', 'network-edit', { node: 'node', name: 'iface' })

/** Without its API, a node can only start the services that the shell commands list. */
const startable: readonly InputOf<'node-start-service'>['service'][] = [
  'pvestatd',
  'pvedaemon',
  'pveproxy',
  'pvescheduler',
  'pve-ha-lrm',
  'pve-ha-crm',
  'corosync',
  'corosync-qdevice',
  'pve-cluster',
  'pve-firewall',
  'qmeventd',
  'chrony',
]

export const startNamedService: RepairBuilder = (context) => {
  const service = startable.find((name) => name === context.values['service'])
  return service === undefined ? null : startService(service)(context)
}

/** A problem may list several snapshots in one string. */
const onlySnapshot = (context: Context) => ({
  vmid: context.vmid,
  name: context.values['count'] === 1 ? valueOf(context, 'snapshots') : undefined,
})

export const deleteSnapshot = plan('delete-snapshot', 'guest-snapshot-delete', onlySnapshot)
export const forceDeleteSnapshot = plan('force-deletion', 'guest-snapshot-delete', (context) => ({
  ...onlySnapshot(context),
  force: true,
}))

/** A deletion that the storage has refused leaves the guest locked, which blocks a retry. */
export const unlockAndDeleteSnapshot = plan('unlock-and-delete', 'prepared-change', (context) => {
  const { vmid, values } = context
  const name = valueOf(context, 'snapname')
  if (vmid === undefined || name === undefined || !String(values['taskType']).endsWith('delsnapshot')) return null
  return { first: 'unlock', runbook: 'guest-snapshot-delete', input: { vmid, name } }
})
