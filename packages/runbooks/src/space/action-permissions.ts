import { backupPermissions } from '../backup-file/backup-file.ts'
import { jobResource } from '../backup-job/resource.ts'
import { receiptPermission } from '../channel/receipt.ts'
import type { Permission } from '../define-runbook.ts'
import { relocationPermissions } from '../hardware/relocate.ts'
import type { SpaceAction } from './proposal.ts'

/** Commands for a node's shell are only proposed to those who administer the node. */
const inShellOf = (node: string): Permission[] => [
  { path: `/nodes/${node}`, privilege: 'Sys.Modify' },
  receiptPermission(node),
]

export function permissionsOfAction(node: string, action: SpaceAction): Permission[] {
  switch (action.kind) {
    case 'delete-file':
      return [{ path: `/storage/${action.storage}`, privilege: 'Datastore.Allocate' }]
    case 'delete-backup':
      return backupPermissions(action)
    case 'prune':
      return backupPermissions({ storage: action.storage, vmid: action.pruned.vmid })
    case 'set-retention':
      return [
        { path: '/', privilege: 'Sys.Modify' },
        ...(jobResource.permissions?.({ id: action.job, from: action.options, to: action.options }, null) ?? []),
      ]
    case 'delete-unused':
      return [
        { path: `/vms/${action.guest.vmid}`, privilege: 'VM.Config.Disk' },
        { path: `/storage/${action.storage}`, privilege: 'Datastore.AllocateSpace' },
      ]
    case 'delete-snapshot':
      return [{ path: `/vms/${action.guest.vmid}`, privilege: 'VM.Snapshot' }]
    case 'move-disks':
      return relocationPermissions(action)
    case 'trim':
      return action.guest.kind === 'lxc'
        ? inShellOf(action.guest.node)
        : [{ path: `/vms/${action.guest.vmid}`, privilege: 'VM.GuestAgent.FileSystemMgmt', or: 'VM.Monitor' }]
    default:
      return inShellOf(node)
  }
}
