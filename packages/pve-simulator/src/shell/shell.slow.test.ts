import { createHash } from 'node:crypto'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import ssh2, { type ConnectConfig } from 'ssh2'
import { afterEach, describe, expect, test } from 'vitest'
import { startControlServer } from '../control/server.ts'
import { worldEvents } from '../control/world-events.ts'
import { Simulator } from '../simulator.ts'
import { generateSshKeyPair } from './keys.ts'

// The simulator depends on no package, and only this test needs the real script.
const writer = join(import.meta.dirname, '../../../../apps/bff/src/channel/dispatcher-file.ts')
const dispatcher: string = (await import(writer)).writeDispatcherFile(tmpdir())
const { private: privateKey } = generateSshKeyPair()

let simulator: Simulator
afterEach(() => simulator.stop())

async function open(scenario: string, speed = 50): Promise<void> {
  simulator = new Simulator({ scenario, pve: '9.2', speed, port: 0, controlPort: 0, dispatcher })
  await startControlServer(simulator, 0)
  await simulator.start()
}
const portOf = (name: string) => simulator.ready().nodes.find((node) => node.name === name)?.sshPort ?? 0

async function run(node: string, command: string, { input = '', config = {} as ConnectConfig } = {}) {
  const client = new ssh2.Client()
  await new Promise<void>((resolve, reject) => {
    client.once('ready', resolve).once('error', reject)
    client.connect({ host: '127.0.0.1', port: portOf(node), username: 'root', privateKey, ...config })
  })
  return new Promise<{ status: number; output: string }>((resolve, reject) => {
    client.exec(command, (error, stream) => {
      if (error) return reject(error)
      let output = ''
      let status = -1
      const take = (chunk: Buffer) => (output += chunk.toString())
      stream.on('data', take)
      stream.stderr.on('data', take)
      stream.on('exit', (code: number) => (status = code))
      stream.on('close', () => {
        client.end()
        resolve({ status, output })
      })
      stream.end(input)
    })
  })
}

const answers = (node: string) =>
  run(node, 'id').then(
    () => true,
    () => false,
  )

describe('a simulated node’s shell', () => {
  test('unlocks as PVE’s tools do: qm is silent without a lock, pct fails', async () => {
    await open('stale-locks')
    expect(await run('attic', 'pct unlock 108')).toEqual({ status: 0, output: '' })
    expect(simulator.world.guests.get(108)?.config.lock).toBeUndefined()
    expect(await run('attic', 'pct unlock 108')).toEqual({
      status: 255,
      output: 'no lock found trying to remove any lock\n',
    })
    expect(await run('attic', 'qm unlock 101')).toEqual({ status: 0, output: '' })
    expect(await run('attic', 'qm unlock 101')).toEqual({ status: 0, output: '' })
    expect((await run('cellar', 'pct unlock 108')).output).toBe(
      "Configuration file 'nodes/cellar/lxc/108.conf' does not exist\n",
    )
  })

  test('names the process that holds a guest’s lock, and nothing changes while it does', async () => {
    await open('stale-locks')
    const guest = simulator.world.guests.get(108)
    guest?.flock.tryTake({ task: { pid: 4321 } })
    expect((await run('attic', 'lock-holders /run/lock/lxc/pve-config-108.lock')).output).toBe('4321 task\n')
    expect((await run('attic', 'lock-holders /var/lock/qemu-server/lock-101.conf')).output).toBe('')
    expect(await run('attic', 'pct unlock 108')).toMatchObject({
      status: 255,
      output: expect.stringContaining('got timeout'),
    })
    expect(guest?.config.lock).toBe('backup')
  })

  test('writes nothing without quorum, and reports it', async () => {
    await open('two-nodes-one-down')
    const alive = [...simulator.world.nodes.values()].find((node) => node.power === 'on')?.name ?? ''
    const { output } = await run(alive, 'pvecm status')
    expect(output).toContain('Quorate:          No')
    expect(output).toContain('Activity blocked')
    const container = [...simulator.world.guests.values()].find((guest) => guest.node === alive)
    const tool = container?.type === 'lxc' ? 'pct' : 'qm'
    if (container) container.config.lock = 'backup'
    expect((await run(alive, `${tool} unlock ${container?.vmid}`)).output).toContain('Permission denied')
    expect((await run(alive, 'pvecm expected 1')).status).toBe(0)
    expect((await run(alive, `${tool} unlock ${container?.vmid}`)).status).toBe(0)
  })

  test('removes the folder of a removed node with its guests, after it was listed', async () => {
    await open('ghost-node')
    const { world } = simulator
    const [ghost = ''] = world.ghosts
    const node = world.members()[0]?.name ?? ''
    expect(world.guestsOn(ghost).length).toBeGreaterThan(0)
    const digest = /digest (\w+)/.exec((await run(node, `node-folder list ${ghost}`)).output)?.[1] ?? ''
    expect((await run(node, `node-folder remove ${ghost} ${digest}`)).status).toBe(0)
    expect([...world.ghosts]).toEqual([])
    expect(world.guestsOn(ghost)).toEqual([])
  })

  test('applies a corosync.conf with a higher version', async () => {
    await open('stale-locks')
    const text = (await run('attic', 'cat /etc/pve/corosync.conf')).output
    const input = text.replace('config_version: 2', 'config_version: 3')
    const digest = createHash('sha256').update(text).digest('hex')
    expect(await run('attic', `corosync-conf replace ${digest} ${input.length}`, { input })).toMatchObject({
      status: 0,
    })
    expect(simulator.world.cluster?.version).toBe(3)
  })

  test('moves guests only from a node that is off', async () => {
    await open('stale-locks')
    const guest = simulator.world.guests.get(108) ?? expect.fail('no guest 108')
    const move = () => run('cellar', 'guest-config move lxc 108 attic cellar')
    expect((await move()).output).toContain('attic is online')
    await worldEvents['node-power-off']?.(simulator.world, { node: 'attic' })
    await worldEvents['quorum-expected']?.(simulator.world, { node: 'cellar', votes: 1 })
    expect(await move()).toEqual({ status: 0, output: 'moved to cellar\n' })
    // The guest's disks have not moved.
    expect([guest.node, guest.disksOn]).toEqual(['cellar', 'attic'])
  })

  test('keeps snippets on their storage', async () => {
    await open('healthy')
    const volumes = () => simulator.world.storage('local').volumes.map(({ name, node, text }) => ({ name, node, text }))
    const before = volumes()
    const input = '#cloud-config\n'
    const write = `snippet write local steward-agent.yaml none ${input.length}`
    expect((await run('ash', write, { input })).status).toBe(0)
    expect(volumes()).toEqual([...before, { name: 'snippets/steward-agent.yaml', node: 'ash', text: input }])
    expect((await run('ash', 'snippet read local steward-agent.yaml')).output).toBe(input)
    expect((await run('beech', 'snippet read local steward-agent.yaml')).status).toBe(1)
    const digest = createHash('sha256').update(input).digest('hex')
    expect((await run('ash', `snippet remove local steward-agent.yaml ${digest}`)).status).toBe(0)
    expect(volumes()).toEqual(before)
  })

  test('starts corosync only with a file that it can read, which can be repaired', async () => {
    await open('stale-locks')
    const { world } = simulator
    const text = (await run('attic', 'cat /etc/corosync/corosync.conf')).output
    const broken = text.replace('nodelist {', 'nodelist')
    await worldEvents['corosync-file-set']?.(world, { node: 'attic', text: broken })
    expect((await run('attic', 'systemctl restart corosync')).status).toBe(1)
    expect((await run('attic', 'journalctl --no-pager -n 50 -u corosync')).output).toContain('parse error in config')
    expect((await run('attic', 'corosync-cfgtool -n')).status).toBe(1)
    const input = text.replace('config_version: 2', 'config_version: 3')
    const digest = createHash('sha256').update(broken).digest('hex')
    const replace = `corosync-conf replace-local ${digest} ${input.length}`
    expect(await run('attic', replace, { input })).toMatchObject({ status: 0 })
    expect((await run('attic', 'systemctl restart corosync')).status).toBe(0)
    expect((await run('attic', 'corosync-cfgtool -n')).output).toContain('enabled connected')
  })

  test('has package sources, updates, and an upgrade that takes some time and needs a reboot', async () => {
    // An upgrade takes a minute, and must not end before the test has looked at it.
    await open('home-lab', 1)
    const { world } = simulator
    const node =
      [...world.nodes.values()].find((candidate) => candidate.updates.length > 0) ?? expect.fail('no updates')
    const kernel = { Package: 'proxmox-kernel-9.9.9-1-pve', Version: '9.9.9-1', OldVersion: '' }
    node.updates = [...node.updates, kernel]
    const input = 'Types: deb\nURIs: https://mirrors.example.org/pve\nSuites: trixie\nComponents: pve-no-subscription\n'
    const file = '/etc/apt/sources.list.d/near.sources'
    expect((await run(node.name, `apt-sources replace ${file} none ${input.length}`, { input })).status).toBe(0)
    expect(node.sources.get(file)).toBe(input)
    const { output } = await run(node.name, 'packages preview')
    expect(output).toContain('Inst proxmox-kernel-9.9.9-1-pve')
    const digest = /^digest (\w+)$/m.exec(output)?.[1] ?? ''
    expect((await run(node.name, `packages upgrade ${digest}`)).output).toBe('started\n')
    expect((await run(node.name, 'packages state')).output).toContain(`state running\nreboot no\ndigest ${digest}\n`)
    await world.scheduler.advance(120)
    const ended = (await run(node.name, 'packages state')).output
    expect(ended).toMatch(/^state ended 0\nreboot yes\n[^]*Setting up proxmox-kernel[^]*ended with 0\n$/)
    expect(node.updates).toEqual([])
  })

  test('knows services, time and its own key', async () => {
    await open('stale-locks')
    expect(await run('attic', 'systemctl is-active pveproxy')).toEqual({ status: 0, output: 'active\n' })
    expect((await run('attic', 'systemctl is-active corosync-qdevice')).status).toBe(3)
    expect((await run('attic', 'timedatectl show')).output).toContain('NTPSynchronized=yes')
    expect((await run('attic', 'chronyc -n tracking')).output).toContain('Leap status')
    expect((await run('attic', 'temperatures')).output).toMatch(/hwmon0\/temp1_input:\d{5}\n/)
    expect((await run('attic', 'apt-sources')).output).toContain('download.proxmox.com')
    expect((await run('attic', 'id')).status).toBe(126)
  })

  test('rolls back an unconfirmed network change by itself, even while the node is unreachable', async () => {
    await open('healthy', 1)
    const node = simulator.world.node('beech')
    const digestOf = async () => /^file (\w+)$/m.exec((await run('beech', 'interfaces held')).output)?.[1] ?? ''
    const former = await digestOf()
    const hold = async () =>
      expect(await run('beech', `interfaces hold ${await digestOf()} 60`)).toMatchObject({ status: 0 })
    await hold()
    expect((await run('beech', 'interfaces held')).output).toMatch(/^state waiting \w+ [1-9]\d?$/m)
    const before = node.network
    Object.assign(node, { network: before.slice(0, 1), cutOff: true })
    simulator.world.onNodeChange(node)
    await expect.poll(() => answers('beech')).toBe(false)
    await simulator.world.scheduler.advance(60)
    expect(node.cutOff).toBe(false)
    await expect.poll(() => answers('beech')).toBe(true)
    expect((await run('beech', 'interfaces held')).output).toBe(`state returned ${former} 0\nfile ${former}\n`)
    expect(node.network).toEqual(before)

    await hold()
    expect(await run('beech', `interfaces keep ${former}`)).toEqual({ status: 0, output: '' })
    expect(node.heldNetwork).toBeUndefined()
  })

  test('accepts only root with a key, and is closed while the node is off', async () => {
    await open('stale-locks')
    await expect(run('attic', 'id', { config: { username: 'lena' } })).rejects.toThrow()
    await expect(run('attic', 'id', { config: { privateKey: '', password: 'steward-demo' } })).rejects.toThrow()
    const node = simulator.world.node('attic')
    node.power = 'off'
    simulator.world.onNodeChange(node)
    await expect.poll(() => answers('attic')).toBe(false)
  })
})
