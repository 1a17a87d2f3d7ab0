import { spawnSync } from 'node:child_process'
import type { ExportForm } from '@steward/contracts'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openExports, type Exports } from '../testing/exports.ts'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
let exports: Exports
beforeAll(async () => {
  world = await openWorld('healthy', 50)
  exports = await openExports(world)
})
afterAll(() => world.end())

type Dump = { guests: { vmid: number; config: Record<string, unknown> }[] }
const configOf = async (vmid: number) =>
  (await world.simulator.ask<Dump>('/world')).guests.find((guest) => guest.vmid === vmid)?.config ?? {}

const isRequired = (name: string) => (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes(name)
const has = (command: string, ...args: string[]) => spawnSync(command, args).status === 0
const forms: { form: ExportForm; command: string; isThere: boolean }[] = [
  { form: 'curl', command: 'sh', isThere: true },
  {
    form: 'ansible',
    command: 'ansible-playbook',
    isThere: has('ansible-playbook', '--version') || isRequired('ansible'),
  },
  {
    form: 'python',
    command: '/usr/bin/python3',
    isThere: has('/usr/bin/python3', '-c', 'import proxmoxer') || isRequired('ansible'),
  },
]

describe.each(forms)('an edit as $form', ({ form, command, isThere }) => {
  const succeeds = async (file: string) => {
    const { status, stdout, stderr } = await exports.run(command, file)
    expect(`${stdout}${stderr}`).not.toContain('checksum')
    expect(status).toBe(0)
    return `${stdout}${stderr}`
  }

  test.skipIf(!isThere)('may be run again, also after other changes of the guest', async () => {
    const file = await exports.write(form, 'guest-config', { vmid: 101, set: { description: `by ${form}` } })
    await succeeds(file)
    expect(await configOf(101)).toMatchObject({ description: `by ${form}` })
    await world.simulator.event('guest-set', { vmid: 101, config: { description: 'by hand', cores: 3 } })
    await succeeds(file)
    expect(await configOf(101)).toMatchObject({ description: `by ${form}`, cores: 3 })
  })

  test.skipIf(!isThere)('adds one disk, however often it runs', async () => {
    const before = await configOf(103)
    const file = await exports.write(form, 'guest-disk-add', { vmid: 103, storage: 'local-lvm', gib: 1 })
    await succeeds(file)
    const once = await configOf(103)
    expect(Object.keys(once)).toHaveLength(Object.keys(before).length + 1)
    await succeeds(file)
    expect(await configOf(103)).toEqual(once)
  })
})
