import { expect, test } from 'vitest'
import { noChange } from './config-change.ts'
import { applyGuestOptions } from './config-options.ts'

const changed = (requested: object, config: Record<string, string> = {}) => {
  const { set, remove } = applyGuestOptions({ ...noChange, ...requested }, config, 'qemu')
  return { set, remove }
}

test('one part of the start order can change alone, and without any part the line is removed', () => {
  expect(changed({ up: 30 }, { startup: 'order=2,down=90' }).set).toEqual({ startup: 'order=2,up=30,down=90' })
  expect(changed({ order: 1 }, { startup: '2,up=5' }).set).toEqual({ startup: 'order=1,up=5' })
  expect(changed({ order: 0 }).set).toEqual({ startup: 'order=0' })
  expect(changed({ order: null }, { startup: 'order=2' })).toEqual({ set: {}, remove: ['startup'] })
  expect(changed({ cores: 2 }, { startup: 'order=2' }).set).toEqual({ cores: '2' })
})

test('without KVM, the CPU type host is replaced by one that QEMU accepts', () => {
  expect(changed({ kvm: false }, { cpu: 'host,flags=+aes' }).set).toEqual({ kvm: '0', cpu: 'x86-64-v2-AES' })
  expect(changed({ kvm: false }, { cpu: 'x86-64-v3' }).set).toEqual({ kvm: '0' })
  expect(changed({ kvm: true }, { cpu: 'host' }).set).toEqual({ kvm: '1' })
})
