import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 100)
})
afterAll(() => world.end())

type Volume = { vmid: number; age: number; archived?: Record<string, string> }
/** A storage for backups only, with files from another cluster that uses the same share. */
const putBackups = (id: string, volumes: readonly Volume[], config: Record<string, string> = {}) =>
  world.simulator.ask('/world', {
    storages: [
      {
        id,
        type: 'nfs',
        content: 'backup',
        total: 1e12,
        config,
        volumes: volumes.map(({ vmid, age, archived }) => ({
          name: `backup/vzdump-qemu-${vmid}-{time}.vma.zst`,
          content: 'backup',
          format: 'vma.zst',
          size: 1e9,
          vmid,
          age,
          ...(archived && { archived }),
        })),
      },
    ],
  })
const day = 86_400
const levels = (checks: readonly { id: string; level: string }[]) =>
  Object.fromEntries(checks.map(({ id, level }) => [id, level]))
const backupsOn = async (storage: string) => {
  const { rows } = await world.root.call('listBackups', { params: { ...params, vmid: '101' } })
  return rows.filter((row) => row.storage === storage).map(({ volid }) => volid)
}
const configs = async () => {
  type Guest = { vmid: number; config: Record<string, string> }
  const { guests } = await world.simulator.ask<{ guests: Guest[] }>('/world')
  return new Map(guests.map(({ vmid, config }) => [vmid, config]))
}
const seen = (storage: string) =>
  eventually(async () => {
    world.steward.clock.jump(2)
    const { rows } = await world.root.call('listStorages', { params })
    const nodes = new Set(rows.map(({ node }) => node))
    return rows.filter((row) => row.storage === storage && row.state === 'available').length === nodes.size
  }, `${storage} on all nodes`)

test('the backup of another guest with the same VMID never replaces a guest', async () => {
  const other = { name: 'conflict', smbios1: 'uuid=11111111-2222-4333-8444-555555555555', scsi0: 'nas:1/a,size=8G' }
  await putBackups('share', [{ vmid: 101, age: day, archived: other }])
  await seen('share')
  const [archive] = await backupsOn('share')
  const input = { vmid: 101, archive, from: 'beech' }
  const over = await world.plan('guest-restore', { ...input, over: true })
  expect(levels(over.checks)).toMatchObject({ own: 'block' })
  expect(over.checks.find(({ id }) => id === 'own')?.says).toMatchObject({ params: { other: 'conflict' } })
  const beside = await world.plan('guest-restore', { ...input, over: false })
  expect(levels(beside.checks)).toMatchObject({ own: 'warning' })
  await world.simulator.ask('/world', { remove: { storages: ['share'] } })
})

test('a restored copy beside its original does not start with its node, where it would use the same addresses', async () => {
  const before = await configs()
  await putBackups('copies', [{ vmid: 101, age: day, archived: { ...before.get(101), onboot: '1' } }])
  await seen('copies')
  const [archive] = await backupsOn('copies')
  const { id, plan } = await world.start('guest-restore', { vmid: 101, archive, from: 'beech', over: false })
  expect(levels(plan.checks)).toMatchObject({ twice: 'warning', boot: 'ok' })
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded' })
  const copy = [...(await configs())].find(([vmid]) => !before.has(vmid))?.[1]
  expect(copy).toMatchObject({ name: before.get(101)?.['name'], onboot: 0 })
  await world.simulator.ask('/world', { remove: { storages: ['copies'] } })
})

test('a backup deletes no other while there is space, and otherwise names the one that it removes', async () => {
  const three = [{ age: day }, { age: 2 * day }, { age: 3 * day }].map((backup) => ({ ...backup, vmid: 101 }))
  await putBackups('four', three, { 'prune-backups': 'keep-last=4' })
  await seen('four')
  const parametersOf = ({ steps }: Awaited<ReturnType<RunWorld['plan']>>) =>
    steps.flatMap(({ act }) => (act.kind === 'pve' ? [act.parameters] : []))
  const roomy = await world.plan('guest-backup', { vmid: 101, storage: 'four' })
  expect(parametersOf(roomy)).toMatchObject([{ remove: '0' }])
  expect(roomy.impact.data).toBe('none')
  expect(await world.run('guest-backup', { vmid: 101, storage: 'four' })).toMatchObject({ state: 'succeeded' })
  const before = await backupsOn('four')
  expect(before).toHaveLength(4)

  const pruning = { vmid: 101, storage: 'four', prune: true }
  const full = await world.plan('guest-backup', pruning)
  expect(parametersOf(full)[0]).not.toHaveProperty('remove')
  expect(full.impact.data).toBe('old-backups')
  expect(levels(full.checks)).toMatchObject({ kept: 'warning' })
  expect(await world.run('guest-backup', pruning, { confirm: full.confirm })).toMatchObject({ state: 'succeeded' })
  const after = await backupsOn('four')
  expect(after).toHaveLength(4)
  const oldest = before.toSorted()[0] ?? ''
  expect(before.filter((volid) => !after.includes(volid))).toEqual([oldest])

  expect(await world.run('guest-backup', { vmid: 101, storage: 'four' })).toMatchObject({ state: 'succeeded' })
  expect(await backupsOn('four')).toHaveLength(5)
  const named = full.checks.find(({ id }) => id === 'kept')?.says.params?.['days']
  expect(oldest.replaceAll(/[_-]/g, '')).toContain(String(named).replaceAll(/[- :]/g, ''))
})
