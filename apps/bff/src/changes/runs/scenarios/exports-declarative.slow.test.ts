import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hasPulumi, pulumiDirectory } from '@steward/testing/pulumi'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import hcl from 'hcl2-parser'
import { callAsRoot, pollInRealTime } from '../../../testing/steward.ts'
import { openExports, type Exports } from '../testing/exports.ts'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
let exports: Exports
beforeAll(async () => {
  world = await openWorld('home-lab', 50)
  exports = await openExports(world)
})
afterAll(() => world.end())
/** PVE's list shows a new guest and its state within ten seconds. */
const listed = () => world.simulator.advance(12)

const template = {
  image: 'debian-13',
  node: 'alder',
  source: 'local',
  storage: 'local-lvm',
  gib: 8,
  bridge: 'vmbr0',
  user: 'debian',
  github: 'octocat',
}
/** Each tool creates its own clones with unused addresses. */
const clones = {
  vmid: 900,
  count: 2,
  gib: 40,
  user: 'lena',
  password: 'correct horse',
  tags: ['web', 'App'],
  start: true,
}
type Dump = { guests: { vmid: number; state: string; config: Record<string, unknown> }[] }
const made = async (name: string) =>
  (await world.simulator.ask<Dump>('/world')).guests.filter(({ config }) => String(config['name']).startsWith(name))

const configsOf = (guests: Dump['guests']) => guests.map(({ vmid, config }) => [vmid, config])

/** PVE sorts tags and converts them to lower case. */
const sortTags = (vmid: number) => world.simulator.event('guest-set', { vmid, config: { tags: 'app;web' } })

/** Exports a template, and then creates an ordinary VM with its name and VMID. */
async function exportWithTakenVmid(form: 'python' | 'ansible', newid: number) {
  const name = `taken-${newid}`
  const file = await exports.write(form, 'template-create', { ...template, name, newid })
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: `/nodes/alder/qemu?vmid=${newid}&name=${name}&scsi0=local-lvm:8`,
  })
  await listed()
  await listed()
  expect(await made(name)).toHaveLength(1)
  return file
}

const password = { PASSWORD: 'correct horse' }

const isRequired = (name: string) => (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes(name)
const hasProxmoxer = spawnSync('/usr/bin/python3', ['-c', 'import proxmoxer']).status === 0
describe.skipIf(!hasProxmoxer && !isRequired('ansible'))('Python', () => {
  test('creates a template, and changes nothing the second time', async () => {
    const file = await exports.write('python', 'template-create', { ...template, name: 'py-tpl' })
    const first = await exports.run('/usr/bin/python3', file)
    expect(first.stderr).toBe('')
    expect(first.stdout).toContain('changed')
    expect(await made('py-tpl')).toMatchObject([{ config: { template: 1, ciuser: 'debian' } }])
    await listed()
    expect((await exports.run('/usr/bin/python3', file)).stdout).toBe('nothing to change\n')

    const other = await exports.write('python', 'template-create', { ...template, name: 'py-other' })
    await world.simulator.event('guest-set', { vmid: 101, config: { name: 'py-other' } })
    expect((await exports.run('/usr/bin/python3', other)).stderr).toContain(
      'py-other (101) exists and is not a template',
    )
  })

  test('does not convert a VM that has the chosen VMID and name', async () => {
    const { stderr } = await exports.run('/usr/bin/python3', await exportWithTakenVmid('python', 811))
    expect(stderr).toContain('exists and is not a template')
  })

  test('creates clones with all settings, and changes nothing the second time', async () => {
    // The source has a password other than the typed one.
    await world.simulator.event('guest-set', { vmid: 900, config: { cipassword: 'older' } })
    const file = await exports.write('python', 'guest-clones', {
      ...clones,
      name: 'py-#',
      first: 400,
      ip: '192.168.1.60/24',
    })
    const first = await exports.run('/usr/bin/python3', file, password)
    expect(first.stderr).toBe('')
    expect(first.stdout).toMatch(/set .*cipassword/)
    const guests = await made('py-')
    expect(guests.map(({ config }) => config['name'])).toEqual(expect.arrayContaining(['py-1', 'py-2']))
    await sortTags(400)
    await listed()
    expect((await exports.run('/usr/bin/python3', file, password)).stdout).toBe('nothing to change\n')

    await world.simulator.event('guest-set', { vmid: 401, config: { name: 'somebody' } })
    expect((await exports.run('/usr/bin/python3', file, password)).stderr).toContain('401 belongs to another guest')
  })
})

test('curl: the second run stops before it changes anything', async () => {
  const input = { ...clones, name: 'cu-#', first: 470, ip: '192.168.1.120/24' }
  const file = await exports.write('curl', 'guest-clones', input)
  expect((await exports.run('sh', file, password)).stderr).toBe('')
  const before = configsOf(await made(''))
  expect((await exports.run('sh', file, password)).stderr).toContain('/nodes/alder/qemu/900/clone')
  expect(configsOf(await made(''))).toEqual(before)
})

describe('Terraform', () => {
  test('describes a template with its image, and clones on their storage', async () => {
    const [made] = hcl.parseToObject(
      readFileSync(await exports.write('terraform', 'template-create', { ...template, name: 'tf-tpl' }), 'utf8'),
    )
    expect(made.resource).toMatchObject({
      proxmox_download_file: { debian_13_20261026_2643_qcow2: [{ content_type: 'import', overwrite: false }] },
      proxmox_virtual_environment_vm: {
        tf_tpl: [
          {
            template: true,
            cpu: [{ type: 'x86-64-v2-AES' }],
            on_boot: false,
            memory: [{ dedicated: 2048, floating: 2048 }],
            disk: [
              { interface: 'scsi0', import_from: '${proxmox_download_file.debian_13_20261026_2643_qcow2.id}', size: 8 },
            ],
            initialization: [
              { interface: 'scsi1', datastore_id: 'local-lvm', ip_config: [{ ipv4: [{ address: 'dhcp' }] }] },
            ],
          },
        ],
      },
    })
    const file = await exports.write('terraform', 'guest-clones', {
      ...clones,
      name: 'tf-#',
      first: 440,
      ip: '192.168.1.100/24',
    })
    const [copies] = hcl.parseToObject(readFileSync(file, 'utf8'))
    expect(copies.variable.password).toMatchObject([{ sensitive: true }])
    expect(copies.resource.proxmox_virtual_environment_vm.tf_2).toMatchObject([
      {
        vm_id: 441,
        clone: [{ vm_id: 900, full: false }],
        disk: [{ interface: 'scsi0', datastore_id: expect.any(String), size: 40 }],
        initialization: [{ user_account: [{ username: 'lena', password: '${var.password}' }] }],
      },
    ])
  })

  // From its source: proxmoxtf/resource/vm/vm.go, constants that begin with dv, and disk/schema.go.
  test('names the settings of a clone that the provider would set to its own defaults', async () => {
    await world.simulator.event('guest-set', { vmid: 900, config: { sockets: 2, balloon: 1024 } })
    const input = { ...clones, count: 1, name: 'td-1', first: 450, ip: '192.168.1.130/24', cores: 4, memory: 4096 }
    const read = async (more: object) => {
      const file = await exports.write('terraform', 'guest-clones', { ...input, ...more })
      return hcl.parseToObject(readFileSync(file, 'utf8'))[0].resource.proxmox_virtual_environment_vm.td_1[0]
    }
    expect(await read({})).toMatchObject({
      on_boot: false,
      cpu: [{ cores: 4, sockets: 2, type: 'x86-64-v2-AES' }],
      memory: [{ dedicated: 4096, floating: 1024 }],
      disk: [{ discard: 'on', ssd: true }],
    })
    expect(await read({ copy: 'full', storage: 'local-lvm' })).toMatchObject({
      clone: [{ datastore_id: 'local-lvm' }],
      disk: [{ datastore_id: 'local-lvm' }],
      initialization: [{ datastore_id: 'local-lvm' }],
    })
  })
})

describe.skipIf(!hasPulumi() && !isRequired('pulumi'))('Pulumi', () => {
  test('a template and clones are programs without type errors', async () => {
    const files = []
    for (const [runbook, input] of [
      ['template-create', { ...template, name: 'pu-tpl', password: 'correct horse' }],
      ['guest-clones', { ...clones, name: 'pu-#', first: 460, ip: '192.168.1.110/24' }],
    ] as const) {
      const text = readFileSync(await exports.write('pulumi', runbook, input), 'utf8')
      writeFileSync(join(pulumiDirectory, `${runbook}.ts`), text)
      // Its error shows that the provider's types were found.
      writeFileSync(join(pulumiDirectory, `${runbook}-misspelt.ts`), text.replace('nodeName', 'nodeNome'))
      files.push(`${runbook}.ts`, `${runbook}-misspelt.ts`)
    }
    // Reading the provider's types takes most of the time, so all files are compiled together.
    const options = [
      '--ignoreConfig',
      '--noEmit',
      '--skipLibCheck',
      '--strict',
      '--module',
      'nodenext',
      '--types',
      'node',
    ]
    const tsc = join(import.meta.dirname, '../../../../../../node_modules/typescript/bin/tsc')
    const { stdout } = spawnSync(process.execPath, [tsc, ...options, ...files], {
      cwd: pulumiDirectory,
      encoding: 'utf8',
    })
    expect(
      stdout
        .trim()
        .split(/\n(?! )/)
        .toSorted(),
    ).toEqual([
      expect.stringMatching(/^guest-clones-misspelt\.ts.*nodeNome/s),
      expect.stringMatching(/^template-create-misspelt\.ts.*nodeNome/s),
    ])
  })
})

const hasAnsible = spawnSync('ansible-playbook', ['--version']).status === 0
describe.skipIf(!hasAnsible && !isRequired('ansible'))('Ansible', () => {
  // Debian's modules behave differently in a second run from the ones that users use, so small ones replace them.
  const ours = join(import.meta.dirname, '../../../../../../packages/runbooks/src/export/testing')
  const more = { ...password, ANSIBLE_COLLECTIONS_PATH: ours, ANSIBLE_PIPELINING: 'true', LC_ALL: 'C.UTF-8' }
  const play = (file: string) => exports.run('ansible-playbook', file, more)

  /** Runs the playbook, and checks that no guest has been replaced. */
  const changesNothing = async (file: string) => {
    await listed()
    const before = configsOf(await made(''))
    const { stdout } = await play(file)
    expect(configsOf(await made(''))).toEqual(before)
    return stdout
  }

  test('creates a template while PVE’s list does not show its type yet, and changes nothing the second time', async () => {
    const file = await exports.write('ansible', 'template-create', { ...template, name: 'an-tpl' })
    await world.simulator.event('pvestatd-stop', { node: 'alder' })
    const first = play(file)
    await pollInRealTime(async () => String((await made('an-tpl'))[0]?.config['scsi0']).includes('size=8G'), 'its disk')
    // The module reads the list once for each attempt, so the second reading shows that it has had to try again.
    await world.simulator.ask('/requests/reset', {})
    await pollInRealTime(async () => {
      const { log } = await world.simulator.ask<{ log: { path: string; auth: string }[] }>('/requests')
      return log.filter(({ path, auth }) => path.includes('/cluster/resources') && auth.startsWith('root')).length >= 2
    }, 'the second attempt')
    await world.simulator.event('pvestatd-start', { node: 'alder' })
    expect((await first).stdout).toMatch(/changed=[34] .*failed=0/)
    expect(await changesNothing(file)).toMatch(/changed=0 .*failed=0/)

    const other = await exports.write('ansible', 'template-create', { ...template, name: 'an-other' })
    await world.simulator.event('guest-set', { vmid: 101, config: { name: 'an-other' } })
    expect(await changesNothing(other)).toContain('an-other exists and is not a template')
  })

  test('does not convert a VM that has the chosen VMID and name', async () => {
    expect(await changesNothing(await exportWithTakenVmid('ansible', 812))).toContain('exists and is not a template')
  })

  test('creates clones, and the second time changes neither them, their source, nor a guest that now has their VMID', async () => {
    const input = { ...clones, name: 'an-#', first: 420, ip: '192.168.1.80/24' }
    const file = await exports.write('ansible', 'guest-clones', input)
    expect((await play(file)).stdout).toMatch(/changed=8 .*failed=0/)
    await sortTags(420)
    expect(await changesNothing(file)).toMatch(/changed=0 .*failed=0/)

    await world.simulator.event('guest-set', { vmid: 420, config: { name: 'somebody', ciuser: 'other' } })
    expect(await changesNothing(file)).toContain('Another guest has this VMID')
  })
})
