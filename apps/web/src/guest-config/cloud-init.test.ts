import { beforeAll, expect, test } from 'vitest'
import type { T } from '../messages/index.ts'
import { loadPageStrings, loadStartupStrings } from '../messages/load-strings.ts'
import { cloudInitGroup } from './cloud-init.ts'

let t: T
beforeAll(async () => {
  t = await loadStartupStrings('en')
  await loadPageStrings('en')
})

const drive = { scsi1: 'local-lvm:vm-101-cloudinit,media=cdrom' }
const guest = { vmid: 101, kind: 'qemu', template: false, name: null, pool: null, ha: null } as const
const rowsOf = (config: Record<string, string>) =>
  Object.fromEntries(cloudInitGroup({ t, guest, config }).rows.map(({ label, value }) => [label, value]))
const said = (config: Record<string, string>) => rowsOf({ ...drive, ...config })

test('shows a VM’s cloud-init settings and its future host name', () => {
  const config = {
    name: 'web.01',
    searchdomain: 'home',
    ciuser: 'lena',
    net0: 'virtio',
    net1: 'virtio',
    cipassword: 'x',
  }
  expect(said({ ...config, ipconfig0: 'ip=10.0.0.5/24,gw=10.0.0.1,ip6=dhcp' })).toMatchObject({
    Hostname: 'web (web.01)',
    User: 'lena',
    'Sign-in': 'password',
    net0: '10.0.0.5/24, gateway 10.0.0.1, DHCP',
    net1: 'not configured by Cloud-Init',
    'Package upgrade': 'on first boot',
  })
})

test('warns if no sign-in is possible, and shows no settings without a cloud-init drive', () => {
  expect(said({ name: 'db', searchdomain: 'home' })).toMatchObject({
    Hostname: 'db (db.home)',
    'Sign-in': 'no SSH key, no password: no one can sign in',
  })
  expect(rowsOf({ ciuser: 'lena' })).toEqual({ Drive: 'none' })
})
