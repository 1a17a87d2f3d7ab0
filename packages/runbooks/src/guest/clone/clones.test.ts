import { expect, test } from 'vitest'
import type { FormContext } from '../../form/field-types.ts'
import { fieldsOf, formOf } from '../../form/form.ts'
import { findRunbook } from '../../registry.ts'
import { guest } from '../testing/guest.ts'
import { noAddressReadings } from './addresses.ts'
import { guestClones } from './clones.ts'
import { noFixes } from './inherited-faults.ts'
import { notPlaced } from './placement.ts'

test('a full clone on a file-based storage gets the format that supports snapshots', () => {
  const place = { free: null, shared: true, linkable: false }
  const readings = {
    guest,
    quorate: true,
    self: false,
    stuck: null,
    disk: 'scsi0',
    placement: notPlaced,
    fixes: noFixes,
    config: { scsi0: 'local-lvm:vm-101-disk-0,size=8G' },
    vmids: [200],
    storages: { 'local-lvm': { ...place, qcow2: false }, nas: { ...place, qcow2: true } },
    addresses: noAddressReadings,
  }
  const fullOf = (more: object) =>
    guestClones.batch?.({ vmid: 101, name: 'copy', count: 1, copy: 'full', start: false, ...more }, readings).runs[0]
      ?.input
  expect(fullOf({ storage: 'nas' })).toMatchObject({ copy: 'full', storage: 'nas', format: 'qcow2' })
  expect(fullOf({})).toMatchObject({ copy: 'full', storage: null })
  expect(fullOf({})).not.toHaveProperty('format')
})

test('each clone gets the next address of both families, with a warning about a DNS server that it cannot reach', () => {
  const config = { scsi0: 'nas:vm-101-disk-0,size=8G', ide2: 'nas:vm-101-cloudinit,media=cdrom', sshkeys: 'x' }
  const readings = {
    guest,
    quorate: true,
    self: false,
    stuck: null,
    disk: 'scsi0',
    placement: notPlaced,
    fixes: noFixes,
    config,
    vmids: [200, 201],
    storages: {},
    addresses: noAddressReadings,
    dns: ['127.0.0.1'],
  }
  const typed = { vmid: 101, name: 'web', count: 2, ip: '10.0.0.20/24', ip6: 'fd00::9/64', gateway6: 'fe80::1' }
  const wanted = guestClones.input.parse(typed)
  const lines = guestClones.batch?.(wanted, readings).runs.map(({ input }) => input)
  expect(lines).toMatchObject([
    { lines: { ipconfig0: 'ip=10.0.0.20/24,ip6=fd00::9/64,gw6=fe80::1' } },
    { lines: { ipconfig0: 'ip=10.0.0.21/24,ip6=fd00::a/64,gw6=fe80::1' } },
  ])
  const levels = (more: object) => guestClones.checks(wanted, { ...readings, ...more }).map(({ id }) => id)
  expect(levels({})).toContain('dns')
  expect(levels({ dns: ['192.168.1.1'] })).not.toContain('dns')
  expect(guestClones.input.safeParse({ ...typed, ip: 'fd00::1/64' }).success).toBe(false)
  expect(guestClones.input.safeParse({ ...typed, ip6: '10.0.0.9/24' }).success).toBe(false)
})

test('the second card’s address is checked like the first one, and a typed IPv6 address replaces automatic configuration', () => {
  const readings = {
    guest,
    quorate: true,
    self: false,
    stuck: null,
    disk: 'scsi0',
    placement: notPlaced,
    fixes: noFixes,
    config: { net0: 'virtio,bridge=vmbr0', net1: 'virtio,bridge=vmbr1' },
    vmids: [200],
    storages: {},
    addresses: { ...noAddressReadings, used: [{ address: '10.9.0.7', vmid: 105 }] },
  }
  const typed = { vmid: 101, name: 'web', ip1: '10.9.0.7/24' }
  const blocked = (more: object) =>
    guestClones
      .checks(guestClones.input.parse(typed), { ...readings, ...more })
      .flatMap(({ level, says }) => (level === 'block' ? [says.key] : []))
  expect(blocked({})).toEqual(['clone.address-taken'])
  expect(blocked({ config: {}, addresses: noAddressReadings })).toEqual(['clone.no-second-card'])
  // The second clone's first card would get the address of the first clone's second card.
  const isFine = (count: number) =>
    guestClones.input.safeParse({ ...typed, ip: '10.9.0.6/24', gateway: '10.9.0.1', count }).success
  expect([isFine(1), isFine(2)]).toEqual([true, false])
  const six = guestClones.input.parse({ vmid: 101, name: 'web', ip6: 'fd00::9/64', auto6: true })
  expect(guestClones.batch?.(six, readings).runs[0]?.input).toMatchObject({ lines: { ipconfig0: 'ip6=fd00::9/64' } })
})

test('only an unused cloud image needs a key or a password: an installed system has its accounts', () => {
  const notes = '- Image: Debian 13 (debian-13)\n- Source: https://example.org/d.qcow2\n- Created: 2026-01-02'
  const judged = (template: boolean, description: string) => {
    const config = { scsi0: 'nas:vm-101-disk-0,size=8G', ide2: 'nas:vm-101-cloudinit,media=cdrom', description }
    const readings = {
      guest: { ...guest, template },
      quorate: true,
      self: false,
      stuck: null,
      disk: 'scsi0',
      placement: notPlaced,
      fixes: noFixes,
      config,
      vmids: [200],
      storages: {},
      addresses: noAddressReadings,
    }
    const wanted = { vmid: 101, name: 'copy', count: 1, copy: 'full' as const, start: false }
    return guestClones.checks(wanted, readings).find(({ id }) => id === 'access')?.level
  }
  expect(judged(true, notes)).toBe('block')
  expect(judged(false, notes)).toBe('warning')
  expect(judged(true, '')).toBe('warning')
})

const imageOf = (size: string) => ({
  scsi0: `nas:vm-101-disk-0,size=${size}`,
  ide2: 'nas:vm-101-cloudinit,media=cdrom',
})
const installed = { scsi0: 'nas:vm-101-disk-0,size=2G' }

function remarkOf(runbook: string, name: string, value: string, config: FormContext['config']) {
  const book = findRunbook(runbook)
  const form = book && formOf(book)
  const field = form && fieldsOf(form).find((candidate) => candidate.name === name)
  if (!field) throw new Error(`${runbook} has no field ${name}`)
  return (
    field.remark?.(value, { typed: {}, inside: null, nodes: [], guests: [], storages: [], guest: null, config }) ?? null
  )
}

test('a dot is remarked on in a name that becomes the hostname, and not in a domain', () => {
  const dot = { key: 'rule.name-dot', params: { name: 'K8s' } }
  expect(remarkOf('guest-clones', 'name', 'K8s.Node-#', imageOf('8G'))).toEqual(dot)
  expect(remarkOf('guest-clones', 'name', 'K8s-Node-#', imageOf('8G'))).toBeNull()
  expect(remarkOf('guest-clones', 'name', 'K8s.Node-#', installed)).toBeNull()
  expect(remarkOf('container-create', 'name', 'K8s.Node', null)).toEqual(dot)
  expect(remarkOf('guest-cloudinit-settings', 'searchdomain', 'example.com', imageOf('8G'))).toBeNull()
})

test('field and plan warn of a cloud image whose disk stays below 4 GiB', () => {
  const tiny = (gib: number) => ({ key: 'clone.disk-tiny', params: { gib } })
  expect(remarkOf('guest-clones', 'gib', '3', imageOf('2G'))).toEqual(tiny(3))
  expect(remarkOf('guest-clones', 'gib', '4', imageOf('3584M'))).toEqual(tiny(3.5))
  expect(remarkOf('guest-clones', 'gib', '4', imageOf('2G'))).toBeNull()
  const readings = {
    guest,
    quorate: true,
    self: false,
    stuck: null,
    disk: 'scsi0',
    placement: notPlaced,
    fixes: noFixes,
    vmids: [200],
    storages: {},
    addresses: noAddressReadings,
  }
  const warningOf = (config: Record<string, string>, more: object = {}) =>
    guestClones
      .checks(guestClones.input.parse({ vmid: 101, name: 'web', ...more }), { ...readings, config })
      .find(({ id }) => id === 'disk-tiny')
  expect(warningOf(imageOf('2G'))).toMatchObject({ level: 'warning', says: tiny(2) })
  expect(warningOf(imageOf('2G'), { gib: 4 })).toBeUndefined()
  expect(warningOf(imageOf('32M'))?.says).toEqual(tiny(0.031))
  expect(warningOf(installed)).toBeUndefined()
})
