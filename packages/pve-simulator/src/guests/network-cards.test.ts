import { afterEach, expect, it } from 'vitest'
import { testBench, type TestBench } from '../testing/bench.ts'

let bench: TestBench
afterEach(() => bench.simulator.stop())

const rows = [
  { iface: 'enp2s0', type: 'eth', active: 1, exists: 1 },
  { iface: 'vmbr0', type: 'bridge', active: 1, cidr: '192.168.1.11/24', bridge_ports: 'enp2s0' },
  { iface: 'vmbr1', type: 'bridge', active: 1, bridge_ports: '' },
  { iface: 'vmbr2', type: 'bridge', active: 1, bridge_ports: '', bridge_vlan_aware: 1 },
]
const machine = (vmid: number, run: 'running' | 'stopped', config: Record<string, string> = {}) => ({
  vmid,
  type: 'qemu' as const,
  node: 'alder',
  name: `vm${vmid}`,
  run,
  config: { memory: 512, scsi0: `local:${vmid}/vm-${vmid}-disk-0.qcow2,size=4G`, ...config },
})

async function end(method: string, path: string, form?: Record<string, string>): Promise<string | undefined> {
  const { data } = await bench.ask(method, `/nodes/alder/qemu/${path}`, { as: 'root', ...(form && { form }) })
  const upid = encodeURIComponent(String(data))
  for (let turn = 0; turn < 40; turn += 1) {
    const task = (await bench.ask('GET', `/nodes/alder/tasks/${upid}/status`)).data as { exitstatus?: string }
    if (task.exitstatus !== undefined) return task.exitstatus
    await bench.advance(1)
  }
  return undefined
}

it('connects no VLAN to a bridge without a port, and gives a PCI device to one VM at a time', async () => {
  bench = await testBench({
    description: {
      nodes: [{ name: 'alder', cpus: 8, memory: 32 * 1024 ** 3, network: rows }],
      storages: [{ id: 'local', type: 'dir', content: 'images,iso', total: 100 * 1024 ** 3 }],
      guests: [
        machine(101, 'running', { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0', hostpci0: '0000:01:00.0' }),
        machine(102, 'stopped', { net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr1,tag=20' }),
        machine(103, 'stopped', { net0: 'virtio=BC:24:11:00:00:03,bridge=vmbr2,tag=20' }),
        machine(104, 'stopped', { hostpci0: '01:00' }),
        machine(106, 'stopped', { scsi1: 'local:106/vm-106-missing-1.qcow2,size=4G' }),
        machine(105, 'stopped', { ide2: 'local:iso/gone.iso,media=cdrom' }),
      ],
    },
  })
  expect(await end('POST', '102/status/start')).toBe('start failed: QEMU exited with code 1')
  expect(await end('POST', '103/status/start')).toBe('OK')
  expect(await end('POST', '104/status/start')).toBe("PCI device '0000:01:00.0' already in use by VMID '101'")
  expect(await end('POST', '105/status/start')).toBe("volume 'local:iso/gone.iso' does not exist")
  // Everything that reads the disk fails in the same way.
  const gone = "volume 'local:106/vm-106-missing-1.qcow2' does not exist"
  expect(await end('POST', '106/status/start')).toBe(gone)
  expect(await end('POST', '106/snapshot', { snapname: 'one' })).toBe(gone)
  const volume = (name: string) =>
    bench.ask('GET', `/nodes/alder/storage/local/content/${encodeURIComponent(`local:${name}`)}`, { as: 'root' })
  expect((await volume('iso/gone.iso')).reason).toBe("volume_size_info on 'local:iso/gone.iso' failed - no format")
  expect((await volume('101/vm-101-disk-0.qcow2')).data).toMatchObject({ size: 4 * 1024 ** 3 })
  // The change is saved nevertheless.
  const line = 'virtio=BC:24:11:00:00:01,bridge=vmbr1,tag=20'
  expect(await end('POST', '101/config', { net0: line })).toMatch(/^400 .* net0: hotplug problem - VM 101 qmp command/)
  const { data } = await bench.ask('GET', '/nodes/alder/qemu/101/pending', { as: 'root' })
  expect(data).toContainEqual({ key: 'net0', value: 'virtio=BC:24:11:00:00:01,bridge=vmbr0', pending: line })
})

it('accepts IPv6 addresses only in the right options, for VMs and containers', async () => {
  bench = await testBench({ scenario: 'home-lab' })
  const guests = [...bench.world.guests.values()]
  const set = async (type: 'qemu' | 'lxc', form: Record<string, string>) => {
    const { vmid = 0, node = '' } = guests.find((guest) => guest.type === type && guest.config.lock === undefined) ?? {}
    return (await bench.ask('PUT', `/nodes/${node}/${type}/${vmid}/config`, { as: 'root', form })).body.errors ?? null
  }
  expect(await set('qemu', { ipconfig0: 'ip=2001:db8::5/64,gw=fe80::1' })).toMatchObject({
    ipconfig0: expect.stringContaining('ipconfig0.ip: invalid format - value does not look like a valid ipv4 network'),
  })
  expect(await set('qemu', { ipconfig0: 'ip6=2001:db8::5/64,gw6=fe80::1,ip=dhcp' })).toBeNull()
  const card = 'name=eth0,bridge=vmbr0'
  expect(await set('lxc', { net0: `${card},ip=2001:db8::5/64` })).toHaveProperty('net0')
  expect(await set('lxc', { net0: `${card},ip=10.0.0.5/24,gw=10.0.0.1,ip6=auto` })).toBeNull()
})
