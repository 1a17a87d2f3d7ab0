import { form, page, plan, valueOf } from './builders.ts'

export const startGuest = plan(['Start', '启动'], 'guest-power', ({ vmid }) => ({ vmid, action: 'start' }))
export const resumeGuest = plan(['Resume', '恢复运行'], 'guest-power', ({ vmid }) => ({ vmid, action: 'resume' }))
export const rebootGuest = plan(['Reboot', '重启'], 'guest-power', ({ vmid }) => ({ vmid, action: 'reboot' }))
export const shutDownGuest = plan(['Shutdown', '关机'], 'guest-power', ({ vmid }) => ({ vmid, action: 'shutdown' }))
export const ejectImage = plan(['Eject', '弹出'], 'guest-cd', (context) => ({
  vmid: context.vmid,
  drive: valueOf(context, 'key'),
  media: 'none',
}))
export const stopGuest = plan(['Force stop', '强制停止'], 'guest-power', ({ vmid }) => ({ vmid, action: 'stop' }))
export const forceStop = plan(['Force stop', '强制停止'], 'guest-rescue', ({ vmid }) => ({ vmid, after: 'off' }))
export const forceStopAndStart = plan(['Stop and start', '停止并启动'], 'guest-rescue', ({ vmid }) => ({
  vmid,
  after: 'start',
}))
export const unlockGuest = plan(['Unlock', '解锁'], 'guest-clear-lock', ({ vmid }) => ({ vmid }))
export const unmountContainer = plan(['Unmount', '卸载'], 'guest-clear-lock', ({ vmid }) => ({ vmid }))
export const removeGuest = plan(['Remove', '删除'], 'guest-delete', ({ vmid }) => ({ vmid }))
export const discardHibernation = plan(
  ['Discard saved state', '丢弃休眠状态'],
  'guest-discard-hibernation',
  ({ vmid }) => ({ vmid }),
)
export const setUpAgent = plan(['Set up agent', '设置 Agent'], 'guest-agent', ({ vmid }) => ({ vmid }))
export const clearHaError = plan(['Clear error', '清除错误'], 'ha-clear-error', ({ vmid }) => ({
  vmid,
  wanted: 'started',
}))
export const clearHaErrorAndStop = plan(
  ['Clear error and stay off', '清除错误并保持关机'],
  'ha-clear-error',
  ({ vmid }) => ({ vmid, wanted: 'stopped' }),
)

export const migrateGuest = form(['Migrate', '迁移'], 'guest-migrate', { vmid: 'vmid' })
export const moveDisk = form(['Move disk', '移动磁盘'], 'guest-disk-move', { vmid: 'vmid' })
export const takeSnapshot = form(['Take snapshot', '创建快照'], 'guest-snapshot', { vmid: 'vmid' })
export const growDisk = form(['Resize disk', '扩容磁盘'], 'guest-disk-grow', { vmid: 'vmid' })
export const editCloudInit = form(['Edit Cloud-Init', '编辑 Cloud-Init'], 'guest-cloudinit-settings', { vmid: 'vmid' })
export const chooseBridge = form(['Choose bridge', '选择网桥'], 'guest-network', { vmid: 'vmid', nic: 'nic' })

export const openGuest = page(['Open guest', '打开客户机'], 'guests/{{vmid}}')
export const editHardware = page(['Edit hardware', '编辑硬件'], 'guests/{{vmid}}/hardware')
export const editOptions = page(['Edit options', '编辑选项'], 'guests/{{vmid}}/options')
export const showSnapshots = page(['Show snapshots', '查看快照'], 'guests/{{vmid}}/snapshots')
export const showGuestTasks = page(['Show log', '查看日志'], 'guests/{{vmid}}/activity')
export const openConsole = page(['Console', '控制台'], 'guests/{{vmid}}/console')
export const diagnoseGuest = page(['Diagnose', '诊断'], 'guests/{{vmid}}/diagnose')
