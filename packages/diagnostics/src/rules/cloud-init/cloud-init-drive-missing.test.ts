import { expect, test } from 'vitest'
import { cloud } from '../../testing/cloud-init.ts'
import { ct, odd, template, vm } from '../../testing/guests.ts'
import { byKey, config, findingsOf, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitDriveMissing as rule } from './cloud-init-drive-missing.ts'

test('accepts a guest without settings, or with a drive on any kind of storage', () => {
  expect(subjectsOf(rule, vm({}))).toEqual([])
  expect(subjectsOf(rule, cloud({ ciuser: 'home' }))).toEqual([])
  expect(subjectsOf(rule, vm({ ciuser: 'home', scsi1: 'nas:100/vm-100-cloudinit.qcow2,media=cdrom' }))).toEqual([])
})

test('reports settings without a drive, or with a detached one', () => {
  expect(paramsOf(rule, vm({ ciuser: 'home', ipconfig0: 'ip=dhcp' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    keys: 'ciuser, ipconfig0',
  })
  expect(subjectsOf(rule, vm({ ciuser: 'home', unused0: 'local-lvm:vm-100-cloudinit' }))).toHaveLength(1)
})

test('does not show the values', () => {
  const found = findingsOf(rule, vm({ cipassword: 'secret', sshkeys: 'ssh-ed25519%20AAAA' }))
  expect(JSON.stringify(found)).not.toMatch(/secret|AAAA/)
})

test('ignores pending drives, templates and containers', () => {
  const waiting = byKey({ 100: config({ ciuser: 'home' }, [{ key: 'ide2', pending: 'a:vm-100-cloudinit' }]) })
  expect(subjectsOf(rule, { ...vm({}), guestConfigs: waiting })).toEqual([])
  expect(subjectsOf(rule, vm({ ciuser: 'home' }, template))).toEqual([])
  expect(subjectsOf(rule, ct({ ciuser: 'home' }))).toEqual([])
})

test('handles empty settings, and those that containers also have', () => {
  expect(subjectsOf(rule, vm({ ciuser: '', ipconfig0: '' }))).toEqual([])
  for (const nameserver of odd) expect(subjectsOf(rule, vm({ nameserver, searchdomain: nameserver }))).toEqual([])
})

test('does not take a pending ISO image for a drive because of its name', () => {
  const waiting = byKey({
    100: config({ ciuser: 'home' }, [{ key: 'ide2', pending: 'local:iso/cloudinit.iso,media=cdrom' }]),
  })
  expect(subjectsOf(rule, { ...vm({}), guestConfigs: waiting })).toHaveLength(1)
})
