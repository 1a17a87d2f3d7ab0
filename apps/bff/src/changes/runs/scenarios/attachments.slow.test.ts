import { readSchedule, saveHourly } from '../../schedules/testing.ts'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { RunReply } from '@steward/contracts'
import { eventually, passTime } from '../../../testing/steward.ts'
import { attachmentsWorld } from '../testing/attachments-world.ts'
import { setUpSsh } from '../testing/ssh.ts'
import { cluster, openWorldOf, type RunWorld } from '../testing/world.ts'
import { waitForProblem } from './safety/testing.ts'

let world: RunWorld
beforeEach(async () => {
  world = await openWorldOf(attachmentsWorld)
  await setUpSsh(world, 'pve')
})
afterEach(() => world.end())

const password = 'correct horse'
const share = { vmid: 110, kind: 'share', protocol: 'smb', server: 'nas.lan', username: 'lena', password }
const outcome = ({ state, result }: RunReply) => [state, result?.attachment?.cause?.id ?? result?.attachment?.verdict]

async function diagnose(vmid: number) {
  const at = { cluster, vmid: String(vmid) }
  const { id } = await world.root.call('startGuestDiagnosis', { params: at, body: {} })
  return eventually(async () => {
    world.steward.clock.jump(1)
    const found = await world.root.call('readGuestDiagnosis', { params: at, query: { id } })
    return found.isComplete && found.causes
  }, 'the diagnosis')
}

test('a share is tested as the service’s user, and without its NAS the container does not start', async () => {
  const run = await world.run('guest-attach', { ...share, share: 'documents' })
  expect(outcome(run)).toEqual(['succeeded', 'writes'])
  expect(JSON.stringify(run)).not.toContain(password)
  expect(outcome(await world.run('guest-attach', { ...share, share: 'public' }))[1]).toBe('smb-denied')

  await world.simulator.event('storage-offline', { storage: 'share-documents' })
  await waitForProblem(world, 'guest-attachment-lost')
  await world.run('guest-power', { vmid: 110, action: 'shutdown' })
  const start = { runbook: 'guest-power', input: { vmid: 110, action: 'start' } }
  const plan = await world.plan(start.runbook, start.input)
  expect(plan.blocked || (await world.run(start.runbook, start.input)).state !== 'succeeded').toBe(true)
})

test('a directory that was bound by hand is diagnosed, and its repair ends with a written file', async () => {
  const [cause] = await diagnose(111)
  expect(cause?.id).toBe('directory-wrong-owner')
  const [repair] = cause?.repairs ?? []
  if (repair?.kind !== 'plan') throw new Error('the repair is no change')
  expect(outcome(await world.run(repair.runbook, repair.input))).toEqual(['succeeded', 'writes'])
})

test.for([
  [110, 'pci:0000:00:02.0'],
  [110, 'usb:10c4:ea60'],
  [200, 'usb:10c4:ea60'],
  [200, 'pci:0000:00:02.0'],
] as const)('the service of guest %d opens %s', async ([vmid, device]) => {
  expect(outcome(await world.run('guest-attach', { vmid, kind: 'device', device }))).toEqual(['succeeded', 'opens'])
})

test('a plan that has chosen the user starts with the input that it returns', async () => {
  const plan = await world.plan('guest-attach', { vmid: 110, kind: 'device', device: 'usb:10c4:ea60' })
  expect(plan.input).toMatchObject({ user: expect.any(String) })
  expect((await world.plan('guest-attach', Object(plan.input))).hash).toBe(plan.hash)
})

test('a user who may only look at a container cannot run the test in it', async () => {
  const auditor = { userid: 'tom@pve', password }
  await world.run('user-create', auditor)
  await world.run('permission-create', { holder: auditor.userid, path: '/', role: 'PVEAuditor' })
  const tom = world.steward.browser()
  await tom.signIn(cluster, auditor.userid, password)
  expect((await world.plan('guest-attachment-test', { vmid: 111, key: 'mp0' }, tom)).blocked).toBe(true)
})

test('the unprivileged container takes the original’s place, and can hand it back', async () => {
  const { id } = await saveHourly(world, { kind: 'reboot', guests: { vmids: [110, 112] } })
  const scheduled = async () => JSON.stringify(await readSchedule(world, id)).match(/"vmids":\[(.*?)\]/)?.[1]
  const run = await world.run('container-unprivileged', { vmid: 112, storage: 'local', newid: 120 })
  expect(run.steps.filter(({ state }) => state !== 'done')).toEqual([])
  expect(run.steps.at(-1)?.problem?.key).toBe('unprivileged.works')
  expect(await scheduled()).toBe('110,120')

  expect((await world.run('container-hand-over', { vmid: 120, to: 112 })).state).toBe('succeeded')
  expect(await scheduled()).toBe('110,112')
  expect(run.next.map(({ runbook }) => runbook)).toEqual(['guest-delete', 'container-hand-over'])
  expect((await world.read(run.id)).next).toEqual([])
})

test('a hand-over does not warn of the addresses that the twins share', async () => {
  for (const seconds of [60, 120]) await passTime(world, seconds)
  const { checks } = await world.plan('container-hand-over', { vmid: 112, to: 113 })
  expect(checks.filter(({ id }) => id.startsWith('network-'))).toEqual([])
})
