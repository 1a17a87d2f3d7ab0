import { isInNetwork, parseCidr } from '@steward/pve-format'
import { assert, array, constantFrom, integer, property, stringMatching, tuple, uniqueArray } from 'fast-check'
import { expect, test } from 'vitest'
import { createAnonymizer } from './anonymizer.ts'
import { anonymizeGuestConfig } from './guest-config.ts'

const seed = 20_261_223
const own = stringMatching(/^[g-z]{9,14}$/)

/** Places in a configuration line that can contain the owner's data. */
const lines = [
  (text: string) => text,
  (text: string) => `${text}:vm-101-disk-0,size=8G`,
  (text: string) => `local:101/vm-101-${text}.qcow2,size=8G`,
  (text: string) => `local:iso/${text}.iso,media=cdrom`,
  (text: string) => `/dev/disk/by-id/${text},size=8G`,
  (text: string) => `local-lvm:vm-101-disk-0,serial=${text},size=8G`,
  (text: string) => `virtio=BC:24:11:00:00:01,bridge=${text},tag=5`,
  (text: string) => `ip=${text},gw=${text}`,
  (text: string) => `1,${text}=1`,
  (text: string) => `1;${text}`,
  (text: string) => `mapping=${text}`,
  (text: string) => `enabled=1,type=${text}`,
]
const keys =
  `acpi agent args arch affinity audio0 bios boot cicustom cipassword ciuser cores cpu description dev0 efidisk0 features
  hookscript hostname hostpci0 ide2 ipconfig0 keyboard lock lxc machine memory meta mp0 name nameserver net0 net12 numa0 onboot
  ostype rng0 rootfs sata1 scsi0 scsihw searchdomain serial0 smbios1 sshkeys startup tags timezone tpmstate0 unused3 usb0 vga
  virtio0 virtiofs0 vmgenid vmstate vmstatestorage watchdog constructor`.split(/\s+/)

test('no private text remains in a configuration', async () => {
  await assert(
    property(
      array(tuple(constantFrom(...keys), constantFrom(...lines), own), { minLength: 1, maxLength: 20 }),
      (rows) => {
        const values = Object.fromEntries(rows.map(([key, line, text]) => [key, line(text)]))
        const written = JSON.stringify(
          anonymizeGuestConfig({ ...values, [rows[0]?.[2] ?? '']: '1' }, createAnonymizer('')),
        )
        for (const [, , text] of rows) expect(written).not.toContain(text)
      },
    ),
    { seed, numRuns: 500 },
  )
})

const byte = integer({ min: 0, max: 255 })
const address = tuple(constantFrom('192.168', '10.0', '10.1', '172.16', '203.0', '8.8'), byte, byte).map(
  ([high, third, last]) => `${high}.${third}.${last}`,
)

test('new addresses keep the relations of the old ones', async () => {
  const isTogether = (a: string, b: string, prefix: number) => {
    const [first, other] = [parseCidr(`${a}/${prefix}`), parseCidr(`${b}/${prefix}`)]
    return first !== null && other !== null && isInNetwork(first.address, other)
  }
  await assert(
    property(uniqueArray(address, { minLength: 2, maxLength: 12 }), integer({ min: 16, max: 32 }), (old, prefix) => {
      const names = createAnonymizer(JSON.stringify(old))
      const made = old.map((other) => names.address(`${other}/${prefix}`)?.split('/')[0] ?? '')
      for (const [index, candidate] of made.entries()) {
        expect(candidate).toMatch(/^10\./)
        expect(old).not.toContain(candidate)
        expect(names.address(old[index] ?? '')).toBe(candidate)
        for (const [at, other] of made.entries())
          expect(isTogether(candidate, other, prefix)).toBe(isTogether(old[index] ?? '', old[at] ?? '', prefix))
      }
    }),
    { seed, numRuns: 300 },
  )
})

test('IPv6 networks stay together, and hosts lose the part that comes from their network card', () => {
  const names = createAnonymizer('')
  const [a, b, other] = ['fd00:1:2:7:dead:beff:feef:1/64', 'fd00:1:2:7::1/64', 'fd00:9:2:7::1/64'].map((candidate) =>
    names.address(candidate),
  )
  expect(a?.slice(0, 14)).toBe(b?.slice(0, 14))
  expect(b?.slice(0, 14)).not.toBe(other?.slice(0, 14))
  expect(a).not.toMatch(/dead|beff|feef/)
  expect(names.address('FD00:1:2:7:0:0:0:1')).toBe(b?.replace('/64', ''))
})

test('a new name does not exist yet, and keeps the features that rules recognise', () => {
  const names = createAnonymizer('["node-1","guest-1","guest-2"]')
  expect(names.name('node', 'pve')).toBe('node-2')
  expect(names.name('guest', 'web.home')).toBe('guest-3.example')
  expect(names.name('guest', 'web.home')).toBe('guest-3.example')
  expect(names.name('interface', 'wlx00e04c680001')).toMatch(/^wl/)
  expect(names.name('storage', 'local-lvm')).toBe('local-lvm')
  expect(names.name('interface', 'enx00e04c680001')).not.toContain('04c68')
})
