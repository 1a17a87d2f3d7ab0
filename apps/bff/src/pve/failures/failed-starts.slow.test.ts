import type { FindingRow } from '@steward/contracts'
import { afterEach, expect, test } from 'vitest'
import { thin, waitForProblem } from '../../changes/runs/scenarios/safety/testing.ts'
import { setUpSsh } from '../../changes/runs/testing/ssh.ts'
import { openWorldOf, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { plansOf } from '../../testing/repairs.ts'
import { eventually } from '../../testing/steward.ts'

let world: RunWorld
afterEach(() => world.end())

const local = { ...thin, id: 'local', type: 'dir', content: 'iso,snippets' }
async function open(guest: object) {
  const guests = [{ vmid: 101, node: 'pve', run: 'stopped', ...guest }]
  world = await openWorldOf({ nodes: [{ name: 'pve' }], storages: [thin, local], guests })
}
const remove = (path: string) => world.simulator.event('directory-remove', { node: 'pve', path })
const shell = (line: string) => world.simulator.ask('/terminal', { node: 'pve', line })
const start = () => world.simulator.event('guest-start', { vmid: 101 })

const problemOffering = (label: string) =>
  eventually(async () => {
    const row = await waitForProblem(world, 'guest-start-failed')
    return row.repairs?.[0]?.label.en === label && row
  }, label)

async function repair(row: FindingRow) {
  const [request] = plansOf(row)
  const { id } = await world.start(request?.runbook ?? '', request?.input)
  return eventually(async () => {
    const run = await world.read(id)
    for (const command of run.manual?.commands ?? []) if (command.kind === 'node') await shell(command.line)
    world.steward.clock.jump(2)
    return run.endedAt !== null && run
  }, 'the repair')
}

const withMount = { type: 'lxc', config: { mp0: '/srv/media,mp=/media' } }

test.each([
  ['Eject and start', { config: { ide2: 'local:iso/gone.iso,media=cdrom' } }, async () => {}],
  ['Use vmbr0 and start', { config: { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr7' } }, async () => {}],
  [
    'Use card0 and start',
    { type: 'lxc', config: { dev0: '/dev/dri/card1,gid=44' } },
    () => remove('/dev/dri/card1').then(() => setUpSsh(world, 'pve')),
  ],
  ['Create directory and start', withMount, () => remove('/srv/media').then(() => setUpSsh(world, 'pve'))],
  [
    'Enable storage and start',
    { config: { scsi0: `${thin.id}:vm-101-disk-0,size=8G` } },
    () => shell(`pvesm set ${thin.id} --disable 1`),
  ],
  [
    'Make executable and start',
    { config: { hookscript: 'local:snippets/hook.sh' } },
    async () => {
      await world.simulator.event('snippet-write', { storage: 'local', node: 'pve', file: 'hook.sh' })
      await shell('chmod -x /var/lib/vz/snippets/hook.sh')
    },
  ],
])('"%s" is offered after the failed start, and works', async (label, guest, prepare) => {
  await open(guest)
  await prepare()
  await start()
  expect(await repair(await problemOffering(label))).toMatchObject({ state: 'succeeded' })
})

test('without SSH access, a debug start finds the cause, and problem, task and run say the same', async () => {
  await open(withMount)
  await remove('/srv/media')
  await start()
  const run = await repair(await problemOffering('Start with debug log'))
  expect(run.problem?.params).toMatchObject({ cause: 'bind-mount-missing' })
  const { explanation } = await problemOffering('Create directory and start')
  const upid = run.steps[0]?.upid ?? ''
  expect(await world.root.call('readTaskExplanation', { params, query: { upid } })).toMatchObject({ ...explanation })

  await world.simulator.ask('/requests/reset', {})
  world.steward.clock.jump(4000)
  await problemOffering('Create directory and start')
  const { byCall } = await world.simulator.ask<{ byCall: object }>('/requests')
  expect(Object.keys(byCall).filter((call) => /tasks.*log/.test(call))).toEqual([])
})

test('a plain start is the repair once the cause has gone', async () => {
  await open({ config: { ide2: 'local:iso/gone.iso,media=cdrom' } })
  await start()
  await problemOffering('Eject and start')
  await world.run('guest-config', { vmid: 101, eject: ['ide2'] })
  expect((await problemOffering('Start')).explanation?.cause?.isGone).toBe(true)
})

test('after a typo in the memory, the first repair that is offered has the earlier size', async () => {
  await open({ config: { memory: '640' } })
  await world.root.call('listVersions', { params, query: { about: 'guest/101', fresh: '1' } })
  await shell('qm set 101 --memory 4096000')
  await start()
  const { repairs } = await eventually(async () => {
    const row = await waitForProblem(world, 'guest-start-failed')
    return row.explanation?.cause?.isConclusive === true && row
  }, 'the cause')
  expect(repairs?.[0]?.label.en).toBe('Use 640 MiB and start')
})
