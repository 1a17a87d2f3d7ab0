import { expect, onTestFinished, test } from 'vitest'
import { gib, nas, thin } from '../../changes/runs/scenarios/safety/testing.ts'
import { cluster, openWorldOf, params } from '../../changes/runs/testing/world.ts'
import { eventually, guestsOf } from '../../testing/steward.ts'

const configOf = (vmid: number, hostname: string, mac: number) => ({
  hostname,
  rootfs: `local-lvm:vm-${vmid}-disk-0,size=1G`,
  net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:0${mac}`,
})
const container = (vmid: number, name: string, mac: number) => ({
  vmid,
  name,
  node: 'pve',
  type: 'lxc',
  run: 'stopped',
  config: configOf(vmid, name, mac),
})
const backupsOf = (vmid: number, name: string, mac: number) =>
  [1, 2].map((day) => ({
    name: `backup/vzdump-lxc-${vmid}-2026_01_0${day}-02_00_00.tar.zst`,
    content: 'backup',
    format: 'tar.zst',
    size: gib,
    vmid,
    age: (30 - day) * 86_400,
    notes: name,
    archived: configOf(vmid, name, mac),
  }))

/** Before Steward was installed, shop replaced dns, mail was built again, and wiki was restored over a new container. */
const description = {
  nodes: [{ name: 'pve' }],
  storages: [
    thin,
    { ...nas, volumes: [...backupsOf(100, 'dns', 1), ...backupsOf(101, 'mail', 2), ...backupsOf(102, 'wiki', 3)] },
  ],
  guests: [container(100, 'shop', 4), container(101, 'mail', 5), container(102, 'wiki', 3)],
  tasks: ['101', '102'].map((id) => ({ node: 'pve', type: 'vzcreate', id, age: 3600, duration: 5, status: 'OK' })),
  jobs: [{ id: 'nightly', schedule: 'yearly', storage: 'nas', all: true, more: { 'prune-backups': 'keep-last=1' } }],
  life: [],
}

test('backups of former guests are listed apart, and survive the job once they are protected', async () => {
  const world = await openWorldOf(description, { speed: 100 })
  onTestFinished(() => world.end())
  const problemsAre = (vmids: string) =>
    eventually(
      async () => {
        const { rows } = await world.root.call('listFindings', { params })
        const open = rows.filter(({ rule, state }) => rule === 'former-backups-unprotected' && state === 'open')
        return (
          open
            .map(({ subject }) => subject.id)
            .toSorted()
            .join() === vmids
        )
      },
      `problems of ${vmids}`,
      { withinSec: 300 },
    )
  const ownBackups = async (vmid: string) => (await world.root.call('listBackups', { params: { cluster, vmid } })).rows
  const removed = async () => (await world.root.call('readBackupHistory', { params, query: { fresh: '1' } })).removed
  const idsOf = async (runbook: string, input: object) => (await world.plan(runbook, input)).checks.map(({ id }) => id)

  await problemsAre('100,101')
  await eventually(async () => (await ownBackups('102')).length === 2, 'the restored guest to have its backups')
  expect(await ownBackups('100')).toEqual([])
  await eventually(
    async () => (await guestsOf(world.root, cluster)).find(({ vmid }) => vmid === 100)?.lastBackup?.at === null,
    'no last backup',
  )
  expect(await removed()).toMatchObject([
    { vmid: 100, isReused: true },
    { vmid: 101, isReused: true },
  ])
  expect(await idsOf('backup-job-run', { id: 'nightly' })).toContain('former-100')
  const prune = await world.plan('backup-prune', {
    node: 'pve',
    storage: 'nas',
    'keep-last': 1,
    'keep-daily': 0,
    'keep-weekly': 0,
  })
  expect(prune.steps.map(({ id }) => id)).toEqual(['delete-102-1'])

  expect(await world.run('backup-protect-former', { vmid: 100 })).toMatchObject({ state: 'succeeded' })
  await problemsAre('101')
  expect(await idsOf('backup-job-run', { id: 'nightly' })).not.toContain('former-100')
  expect(await world.run('backup-job-run', { id: 'nightly' }, { confirm: 'nightly' })).toMatchObject({
    state: 'succeeded',
  })
  expect(await removed()).toMatchObject([{ vmid: 100, backups: { length: 2 } }])
  expect(await ownBackups('100')).toHaveLength(1)
})
