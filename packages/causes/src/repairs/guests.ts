import { form, page, plan, valueOf } from './builders.ts'

export const startGuest = plan('start', 'guest-power', ({ vmid }) => ({ vmid, action: 'start' }))
export const resumeGuest = plan('resume', 'guest-power', ({ vmid }) => ({ vmid, action: 'resume' }))
export const rebootGuest = plan('reboot', 'guest-power', ({ vmid }) => ({ vmid, action: 'reboot' }))
export const shutDownGuest = plan('shutdown', 'guest-power', ({ vmid }) => ({ vmid, action: 'shutdown' }))
export const ejectImage = plan('eject', 'guest-cd', (context) => ({
  vmid: context.vmid,
  drive: valueOf(context, 'key'),
  media: 'none',
}))
export const stopGuest = plan('force-stop', 'guest-power', ({ vmid }) => ({ vmid, action: 'stop' }))
export const forceStop = plan('force-stop', 'guest-rescue', ({ vmid }) => ({ vmid, after: 'off' }))
export const forceStopAndStart = plan('stop-and-start', 'guest-rescue', ({ vmid }) => ({
  vmid,
  after: 'start',
}))
export const unlockGuest = plan('unlock', 'guest-clear-lock', ({ vmid }) => ({ vmid }))
export const unmountContainer = plan('unmount', 'guest-clear-lock', ({ vmid }) => ({ vmid }))
export const removeGuest = plan('remove', 'guest-delete', ({ vmid }) => ({ vmid }))
export const discardHibernation = plan('discard-saved-state', 'guest-discard-hibernation', ({ vmid }) => ({ vmid }))
export const setUpAgent = plan('set-up-agent', 'guest-agent', ({ vmid }) => ({ vmid }))
export const clearHaError = plan('clear-error', 'ha-clear-error', ({ vmid }) => ({
  vmid,
  wanted: 'started',
}))
export const clearHaErrorAndStop = plan('clear-error-and-stay-off', 'ha-clear-error', ({ vmid }) => ({
  vmid,
  wanted: 'stopped',
}))

export const migrateGuest = form('migrate', 'guest-migrate', { vmid: 'vmid' })
export const moveDisk = form('move-disk', 'guest-disk-move', { vmid: 'vmid' })
export const takeSnapshot = form('take-snapshot', 'guest-snapshot', { vmid: 'vmid' })
export const growDisk = form('resize-disk', 'guest-disk-grow', { vmid: 'vmid' })
export const editCloudInit = form('edit-cloud-init', 'guest-cloudinit-settings', { vmid: 'vmid' })
export const chooseBridge = form('choose-bridge', 'guest-network', { vmid: 'vmid', nic: 'nic' })

export const openGuest = page('open-guest', 'guests/{{vmid}}')
export const editHardware = page('edit-hardware', 'guests/{{vmid}}/hardware')
export const editOptions = page('edit-options', 'guests/{{vmid}}/options')
export const showSnapshots = page('show-snapshots', 'guests/{{vmid}}/snapshots')
export const showGuestTasks = page('show-log', 'guests/{{vmid}}/activity')
export const openConsole = page('console', 'guests/{{vmid}}/console')
export const diagnoseGuest = page('diagnose', 'guests/{{vmid}}/diagnose')
