import { pveAct, testPool } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { mayTestSend } from './allowed-calls.ts'

type Call = [method: 'POST' | 'PUT' | 'DELETE', path: string, parameters: Record<string, string>]
const maySend = (...[method, path, parameters]: Call) =>
  mayTestSend({ ...pveAct('PUT /pools', {}), method, path: [path], parameters })

const vmid = '999000001'
const backup = '/nodes/pve/storage/nas/content/nas%3Abackup%2Fvzdump-qemu-101.vma'

test.each<Call>([
  ['POST', '/nodes/pve/qemu', { vmid, pool: testPool }],
  ['PUT', `/nodes/pve/lxc/${vmid}/config`, { delete: 'net0' }],
  ['POST', `/nodes/pve/qemu/${vmid}/status/start`, {}],
  ['DELETE', `/nodes/pve/lxc/${vmid}`, { purge: '1' }],
  ['PUT', backup, { protected: '1' }],
])('a test sends %s %s %j', (...call) => {
  expect(maySend(...call)).toBe(true)
})

test.each<Call>([
  ['POST', '/nodes/pve/qemu', { vmid: '101', pool: testPool }],
  ['POST', '/nodes/pve/qemu', { vmid, pool: 'family' }],
  ['POST', '/nodes/pve/lxc', { vmid, pool: testPool, force: '1' }],
  ['POST', '/nodes/pve/qemu', { vmid, pool: testPool, start: '1' }],
  ['POST', '/nodes/pve/qemu/101/status/stop', {}],
  ['POST', `/nodes/pve/qemu/${vmid}/clone`, { newid: '101' }],
  ['DELETE', '/nodes/pve/qemu/101', {}],
  ['DELETE', `/nodes/pve/qemu/${vmid}`, { 'destroy-unreferenced-disks': '1' }],
  ['POST', '/nodes/pve/qemu', { vmid, pool: testPool, 'live-restore': '1' }],
  ['DELETE', '/nodes/pve/qemu/999000000', {}],
  ['DELETE', '/nodes/pve/qemu/999000100', {}],
  ['PUT', `${backup}/more`, { protected: '1' }],
  ['DELETE', backup, {}],
  ['PUT', backup, { protected: '1', notes: 'tested' }],
  ['POST', '/nodes/pve/vzdump', { vmid }],
])('a test never sends %s %s %j', (...call) => {
  expect(maySend(...call)).toBe(false)
})

test('a test never runs a shell command', () => {
  expect(mayTestSend({ kind: 'shell', node: 'pve', command: { name: 'corosync-read' } } as never)).toBe(false)
})
