import type { GuestUpdateSettings, RunReply, ScheduleResult } from '@steward/contracts'
import { callAsRoot, eventually, passTime } from '../../../testing/steward.ts'
import { setUpSsh } from '../../../changes/runs/testing/ssh.ts'
import { stepTime } from '../../../changes/runs/testing/steps.ts'
import { passToNextTime, readSchedule } from '../../../changes/schedules/testing.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../../changes/runs/testing/world.ts'

export const [vm, container, bound, dns] = [101, 102, 103, 104]

const services = [{ name: 'nginx', port: 80 }]
export const harmless = { name: 'openssl', from: '3.0', to: '3.1', security: true }
export const breaking = { name: 'nginx', from: '1.0', to: '1.1', breaks: 'nginx' }

const system = { services, packages: [harmless], installSeconds: 10 }
export const asVm = {
  agent: 'alive',
  system,
  config: { agent: '1', memory: '512', scsi0: 'local-lvm:vm-VMID-disk-0,size=8G' },
}
const asContainer = { type: 'lxc', system, config: { memory: '512', rootfs: 'local-lvm:vm-VMID-disk-0,size=8G' } }
export const guest = (vmid: number, name: string, base: { config: object }, config: object = {}) =>
  JSON.parse(
    JSON.stringify({ vmid, name, node: 'pve', ...base, config: { ...base.config, ...config } }).replaceAll(
      'VMID',
      String(vmid),
    ),
  )

/** One node with two VMs and two containers, one of them with a bind mount. Each has one harmless update waiting. */
export async function openLab({ pve = '9.2', ssh = true, nodes = ['pve'], storage = {} } = {}): Promise<RunWorld> {
  const world = await openWorldOf(
    {
      ...(nodes.length > 1 && { cluster: { name: 'lab' } }),
      nodes: nodes.map((name) => ({ name, guestUpdates: true, guestApplications: true })),
      storages: [
        { id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0, ...storage },
        { id: 'local', type: 'dir', content: 'backup', total: 2 ** 40, used: 0 },
      ],
      guests: [
        guest(vm, 'web', asVm),
        guest(container, 'wiki', asContainer),
        guest(bound, 'media', asContainer, { mp0: '/srv/media,mp=/media' }),
        guest(dns, 'dns', asVm),
      ],
    },
    { pve },
  )
  if (ssh) await setUpSsh(world)
  return world
}

export const setSystem = ({ simulator }: RunWorld, vmid: number, set: object = {}) =>
  simulator.ask<{ installationsRun: number; broken: string[]; packages: { name: string }[] }>('/guest-system', {
    vmid,
    set,
  })

export async function turnOn({ root }: RunWorld, vmids: readonly number[], changes: Partial<GuestUpdateSettings> = {}) {
  const settings = { rollBack: true, reboot: true, isCritical: false, backupStorage: null, ...changes }
  await root.call('saveGuestUpdateSettings', { params, body: { guests: vmids.map((vmid) => ({ vmid, settings })) } })
}

/** An update takes minutes, so time passes in larger steps than for other runs. */
export const untilRun = (
  world: RunWorld,
  id: number,
  isReached: (run: RunReply) => boolean,
  stepSec = 5,
): Promise<RunReply> =>
  eventually(
    async () => {
      await stepTime(world, stepSec)
      const run = await world.read(id)
      return isReached(run) && run
    },
    `run ${id}`,
    { withinSec: 60 },
  )

export const ended = (world: RunWorld, id: number): Promise<RunReply> =>
  untilRun(world, id, ({ endedAt, state }) => endedAt !== null || state === 'needs-attention', 10)

/** Lets a schedule of updates run at its next time, and returns the result. */
export async function fire(world: RunWorld, id: number): Promise<ScheduleResult> {
  const dueAt = await passToNextTime(world, id, stepTime)
  async function resultOf() {
    await stepTime(world, 10)
    const [result] = (await readSchedule(world, id)).results
    return result && result.dueAt >= dueAt && result.state !== 'running' && result
  }
  return eventually(resultOf, 'the result', { withinSec: 60 })
}

export const isAt = (step: string) => (run: RunReply) =>
  run.steps.some(({ id, state }) => id === step && state !== 'waiting')

export const update = async (world: RunWorld, vmid: number, more?: object): Promise<RunReply> =>
  ended(world, (await world.start('guest-update', { vmid }, more)).id)

export const check = async (world: RunWorld, ...vmids: number[]): Promise<RunReply> =>
  ended(world, (await world.start('guest-update-check', { vmids })).id)

export const detailsOf = ({ root }: RunWorld, vmid: number) =>
  root.call('readGuestUpdates', { params: { cluster, vmid: String(vmid) } })

export async function snapshotsOf({ simulator }: RunWorld, vmid: number): Promise<string[]> {
  const path = `/nodes/pve/${vmid === vm || vmid === dns ? 'qemu' : 'lxc'}/${vmid}/snapshot`
  const all: { name: string }[] = Object(await callAsRoot(simulator, { method: 'GET', path, args: {} }))
  return all.flatMap(({ name }) => (name === 'current' ? [] : name))
}

export const backupsIn = async ({ simulator }: RunWorld): Promise<{ volid: string; protected?: number }[]> =>
  Object(await callAsRoot(simulator, { method: 'GET', path: '/nodes/pve/storage/local/content', args: {} }))

/** Nothing that these tests wait for depends on PVE's clock, and simulating days takes long. */
export async function skipDays(world: RunWorld, days: number) {
  world.steward.clock.jump(days * 86_400)
  await world.root.signIn(cluster)
}

export async function updateProblems(world: RunWorld) {
  // The rules see a new input with the next poll, and a problem ends 30 s after the first one that lacks it.
  for (const seconds of [35, 35, 35]) await passTime(world, seconds)
  const { rows } = await world.root.call('listFindings', { params })
  return rows.filter(({ rule, state }) => state !== 'resolved' && /^guest-(?:update|security)/.test(rule))
}

/** A lab in which updates are turned on for one guest. */
export async function openLabFor(
  vmid: number,
  changes: object = {},
  settings: Partial<GuestUpdateSettings> = {},
): Promise<RunWorld> {
  const world = await openLab({ ssh: vmid !== vm })
  await setSystem(world, vmid, changes)
  await turnOn(world, [vmid], settings)
  return world
}

export const ranSteps = ({ steps }: RunReply): string[] =>
  steps.flatMap(({ id, state, act }) => (state === 'done' && act.kind !== 'look' ? id : []))

/** Signs in a new user who has these roles on these guests. */
export async function userWith(
  { simulator, steward }: RunWorld,
  userid: string,
  roles: string,
  vmids: readonly number[],
) {
  await callAsRoot(simulator, { method: 'POST', path: '/access/users', args: { userid, password: 'steward-demo' } })
  for (const vmid of vmids)
    await callAsRoot(simulator, {
      method: 'PUT',
      path: '/access/acl',
      args: { path: `/vms/${vmid}`, users: userid, roles },
    })
  const browser = steward.browser()
  await browser.signIn(cluster, userid)
  return browser
}
