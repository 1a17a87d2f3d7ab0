import { formatTemplateNotes } from '@steward/images'
import { expect, test } from 'vitest'
import { parseForm, formOf } from '../form/form.ts'
import { formValuesFromTemplate } from './copy-settings.ts'
import { templateCreate } from './create.ts'

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDJbXKAh5cWVtCVTUVBKvDQqqGHRjuCCjnqyCUxKkTpN home'
const notes = {
  template: 'debian-13',
  image: 'debian-13',
  name: 'Debian 13',
  build: '20260814-2201',
  source: 'https://cloud.debian.org/x.qcow2',
  sum: null,
  user: 'debian',
  agent: false,
  created: '2026-08-19',
}
const config = {
  description: formatTemplateNotes(notes),
  boot: 'order=scsi0',
  scsi0: 'nas:900/base-900-disk-0.qcow2,discard=on,size=8G',
  scsi1: 'nas:900/vm-900-cloudinit.qcow2,media=cdrom,size=4M',
  net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr1,tag=7',
  cores: '4',
  memory: '4096',
  bios: 'ovmf',
  efidisk0: 'nas:900/base-900-disk-1.qcow2,efitype=4m,pre-enrolled-keys=1,size=528K',
  cpu: 'host',
  ciuser: 'lena',
  cipassword: '**********',
  sshkeys: encodeURIComponent(`${key}\n`),
  nameserver: '192.0.2.53 192.0.2.54',
  searchdomain: 'home.arpa',
  ciupgrade: '0',
}
const like = (more: Record<string, string>, name = 'debian-13', others: string[] = []) =>
  formValuesFromTemplate({
    guest: { name, node: 'ash' },
    config: { ...config, ...more },
    guests: [name, ...others].map((other) => ({ name: other })),
  })

test('a new template gets the settings of the old one, on the same storage and with a new name', () => {
  const typed = like({})
  expect(typed).toEqual({
    image: 'debian-13',
    kvm: true,
    node: 'ash',
    storage: 'nas',
    name: 'debian-13-2',
    cores: '4',
    memory: '4096',
    gib: '8',
    bridge: 'vmbr1',
    vlan: '7',
    firmware: 'secure-boot',
    cpu: 'host',
    user: 'lena',
    keys: key,
    dns: '192.0.2.53 192.0.2.54',
    domain: 'home.arpa',
    upgrade: false,
  })
  expect(like({ cicustom: 'vendor=local:snippets/steward-guest-agent.yaml' })).not.toHaveProperty('cicustom')
  const cicustom = 'vendor=local:snippets/steward-guest-agent-1a.yaml'
  expect(like({ cicustom })).toMatchObject({ cicustom })
  const form = formOf(templateCreate)
  if (!form) throw new Error('the wizard has no form')
  const about = {
    typed: { ...typed, source: 'local' },
    guests: [],
    nodes: [],
    storages: [],
    guest: null,
    config: null,
    inside: null,
  }
  expect(parseForm(form, about)).toMatchObject({ problems: {}, input: { cores: 4, vlan: 7, keys: [key] } })
})

test('the number of a release does not count as a counter', () => {
  const nameAfter = (name: string, ...others: string[]) => like({}, name, others)['name']
  expect(nameAfter('rocky-9')).toBe('rocky-9-2')
  expect(nameAfter('rocky-9-2')).toBe('rocky-9-3')
  expect(nameAfter('web', 'web-2', 'web-3')).toBe('web-4')
})

test('nothing is preselected if the image is not known, except for a custom address or file', () => {
  expect(like({ description: 'ask Mia' }, 'base')['image']).toBe('')
  const own = { ...notes, image: null, build: null }
  expect(
    like({ description: formatTemplateNotes({ ...own, source: 'https://example.org/a.qcow2' }) }, 'base'),
  ).toMatchObject({
    image: 'url',
    url: 'https://example.org/a.qcow2',
  })
  expect(like({ description: formatTemplateNotes({ ...own, source: 'local:import/a.qcow2' }) }, 'base')).toMatchObject({
    image: 'file',
    file: 'local:import/a.qcow2',
  })
  expect(like({ sshkeys: '%', bios: 'seabios' })).toMatchObject({ firmware: 'auto' })
})

test('no disk size is suggested that is full after the first start (15)', () => {
  expect(like({ scsi0: 'nas:900/base-900-disk-0.qcow2,size=3G' })['gib']).toBe('8')
  const form = formOf(templateCreate)
  if (!form) throw new Error('the wizard has no form')
  const about = {
    typed: { ...like({}), gib: '3' },
    guests: [],
    nodes: [],
    storages: [],
    guest: null,
    config: null,
    inside: null,
  }
  expect(parseForm(form, about).problems['gib']).toEqual({ key: 'template.too-small', params: { gib: 8 } })
})
