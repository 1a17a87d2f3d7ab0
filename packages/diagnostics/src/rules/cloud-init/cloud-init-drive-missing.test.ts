import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { containerInputs, malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, config, findingsOf, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitDriveMissing as rule } from './cloud-init-drive-missing.ts'

test('accepts a guest without settings, or with a drive on any kind of storage', () => {
  expect(subjectsOf(rule, vmInputs({}))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ciuser: 'home' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ciuser: 'home', scsi1: 'nas:100/vm-100-cloudinit.qcow2,media=cdrom' }))).toEqual(
    [],
  )
})

test('reports settings without a drive, or with a detached one', () => {
  expect(paramsOf(rule, vmInputs({ ciuser: 'home', ipconfig0: 'ip=dhcp' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    keys: 'ciuser, ipconfig0',
  })
  expect(subjectsOf(rule, vmInputs({ ciuser: 'home', unused0: 'local-lvm:vm-100-cloudinit' }))).toHaveLength(1)
})

test('does not show the values', () => {
  const found = findingsOf(rule, vmInputs({ cipassword: 'secret', sshkeys: 'ssh-ed25519%20AAAA' }))
  expect(JSON.stringify(found)).not.toMatch(/secret|AAAA/)
})

test('ignores pending drives, templates and containers', () => {
  const waiting = keyedTestReadings({
    100: config({ ciuser: 'home' }, [{ key: 'ide2', pending: 'a:vm-100-cloudinit' }]),
  })
  expect(subjectsOf(rule, { ...vmInputs({}), guestConfigs: waiting })).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ciuser: 'home' }, template))).toEqual([])
  expect(subjectsOf(rule, containerInputs({ ciuser: 'home' }))).toEqual([])
})

test('reports nothing for empty settings, and those that containers also have', () => {
  expect(subjectsOf(rule, vmInputs({ ciuser: '', ipconfig0: '' }))).toEqual([])
  for (const nameserver of malformedValues)
    expect(subjectsOf(rule, vmInputs({ nameserver, searchdomain: nameserver }))).toEqual([])
})

test('does not take a pending ISO image for a drive because of its name', () => {
  const waiting = keyedTestReadings({
    100: config({ ciuser: 'home' }, [{ key: 'ide2', pending: 'local:iso/cloudinit.iso,media=cdrom' }]),
  })
  expect(subjectsOf(rule, { ...vmInputs({}), guestConfigs: waiting })).toHaveLength(1)
})
