import { isVersionAtLeast } from '@steward/pve-format'
import { pveAct, type PveAct } from '../../acts.ts'
import type { GuestNow, LiveTask, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { stopTaskAct } from '../../shared/stop-task.ts'
import type { Step } from '../../step.ts'

/** Whether the task waits for its guest to shut down, and holds its lock file meanwhile. */
export const isWaitingTask = ({ type }: Pick<LiveTask, 'type'>): boolean => /^(qm|vz)(shutdown|reboot)$/.test(type)

/** A task that was started with an API token also belongs to the token's user (docs/dev/pve-behaviour.md §4.4). */
export const isOwnTask = ({ user }: LiveTask, pve: PveReader): boolean => [user, user.split('!')[0]].includes(pve.user)

/** Whether a stop can make PVE end these tasks itself (docs/dev/pve-behaviour.md §4.16). */
export const canOverrule = async (
  tasks: readonly LiveTask[],
  { node, isHa }: { node: string; isHa: boolean },
  pve: PveReader,
): Promise<boolean> =>
  !isHa &&
  tasks.every(({ type }) => type.endsWith('shutdown')) &&
  isVersionAtLeast((await pve.node.version(node)) ?? '', '8.2')

export const stopAct = ({ node, kind, vmid }: Pick<GuestNow, 'node' | 'kind' | 'vmid'>, overrules: boolean): PveAct =>
  pveAct('POST /nodes/{node}/{kind}/{vmid}/status/stop', {
    path: { node, kind, vmid },
    parameters: overrules ? { 'overrule-shutdown': true } : {},
    shell: [kind === 'qemu' ? 'qm' : 'pct', 'stop', String(vmid), ...(overrules ? ['--overrule-shutdown', '1'] : [])],
    task: { types: ['qmstop', 'vzstop', ...(overrules ? [] : ['hastop'])], id: String(vmid) },
  })

export const endTaskStep = (node: string, waiting: LiveTask): Step => ({
  id: 'end-task',
  title: say('rescue.step-end-task'),
  act: stopTaskAct(node, waiting.upid),
  isAlreadyDone: async (pve) => !(await isAlive(pve, node, waiting)),
  verify: async (pve) => ((await isAlive(pve, node, waiting)) ? say('rescue.still-waits') : null),
  undo: { notPossible: say('rescue.undo') },
})

const isAlive = async (pve: PveReader, node: string, { upid }: LiveTask): Promise<boolean> =>
  (await pve.node.activeTasks(node)).some((task) => task.upid === upid)
