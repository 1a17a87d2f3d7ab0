import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseBootOrder, printBootOrder } from './guest/boot-order.ts'
import { isPveTrue, parseProperty, printProperty, withOption } from './property.ts'

test.each([
  ['local-lvm:vm-100-disk-0,discard=on,size=32G', 'local-lvm:vm-100-disk-0', { discard: 'on', size: '32G' }],
  ['virtio=BC:24:11:9C:97:85,bridge=vmbr0', null, { virtio: 'BC:24:11:9C:97:85', bridge: 'vmbr0' }],
  ['nas:100/a=b.qcow2,size=1G', 'nas:100/a=b.qcow2', { size: '1G' }],
  ['/dev/disk/by-id/x=y,size=1G', '/dev/disk/by-id/x=y', { size: '1G' }],
  ['enabled=1,fstrim_cloned_disks=1', null, { enabled: '1', fstrim_cloned_disks: '1' }],
  ['host', 'host', {}],
  ['', null, {}],
])('%s', (text, first, options) => {
  expect(parseProperty(text)).toEqual({ first, options })
  expect(printProperty(parseProperty(text))).toBe(text)
})

const name = fc.stringMatching(/^[a-z][a-z_]{0,8}$/)
const value = fc.stringMatching(/^[\w:;./=+-]{0,20}$/)

test('parsing a printed value returns the same value', async () => {
  const property = fc.record({
    first: fc.option(fc.stringMatching(/^[a-z][\w-]{0,8}(:[\w./=-]{1,12})?$/)),
    options: fc.dictionary(name, value, { minKeys: 1, noNullPrototype: true }),
  })
  await fc.assert(
    fc.property(property, (parts) => {
      expect(parseProperty(printProperty(parts))).toEqual(parts)
    }),
  )
})

test('one option can be changed without the others', () => {
  const line = 'nas:1/vm-1-disk-0.raw,cache=none,size=8G'
  expect(withOption(line, 'cache', 'writeback')).toBe('nas:1/vm-1-disk-0.raw,cache=writeback,size=8G')
  expect(withOption(line, 'cache', null)).toBe('nas:1/vm-1-disk-0.raw,size=8G')
  expect(withOption(line, 'ssd', '1')).toBe(`${line},ssd=1`)
  expect(withOption(line, 'ssd', null)).toBe(line)
})

test('reads an order of devices', async () => {
  expect(parseBootOrder('order=scsi0;net0')).toEqual(['scsi0', 'net0'])
  expect(parseBootOrder('cdn')).toBeNull()
  expect(parseBootOrder(undefined)).toBeNull()
  const devices = fc.array(fc.stringMatching(/^(scsi|net|ide)\d$/))
  await fc.assert(
    fc.property(devices, (order) => {
      expect(parseBootOrder(printBootOrder(order))).toEqual(order)
    }),
  )
})

test('recognizes PVE’s values for yes', () => {
  expect(new Set(['1', 'on', 'yes', 'True'].map(isPveTrue))).toEqual(new Set([true]))
  expect(['0', 'off', '', '10', undefined].some(isPveTrue)).toBe(false)
})
