import type { GuestRow } from '@steward/contracts'
import { AppError } from '../../runtime/app-error.ts'
import { canSeeGuest, hasPrivilege, type Viewer } from '../../users/access/actor.ts'
import { mayConfigure } from './rows.ts'

export function findGuest(viewer: Viewer, vmid: number): GuestRow {
  const guest = viewer.clusterView.poller.clusterState().guests.get(String(vmid))
  if (guest && !guest.template && canSeeGuest(viewer, guest.id)) return guest
  throw new AppError('not-found', `There is no guest ${vmid} that can be updated.`)
}

export function assertMayConfigure(viewer: Viewer, guest: GuestRow): void {
  if (mayConfigure(viewer, guest)) return
  if (guest.kind === 'lxc')
    throw new AppError('forbidden', 'Only root@pam can set up updates in containers.', {
      reason: { key: 'container-updates-root-only' },
    })
  throw new AppError('forbidden', `You need the permission to run commands in VM ${guest.vmid}.`, {
    reason: { key: 'vm-updates-forbidden', params: { vmid: guest.vmid } },
  })
}

export function assertHas(viewer: Viewer, needs: readonly { path: string; privilege: string }[]): void {
  const missing = needs.find((need) => !hasPrivilege(viewer, need))
  if (missing)
    throw new AppError('forbidden', `This setting needs ${missing.privilege} on ${missing.path}.`, {
      reason: { key: 'update-setting-forbidden', params: missing },
    })
}
