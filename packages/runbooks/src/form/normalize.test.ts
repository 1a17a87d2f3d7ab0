import { assert, expect, test } from 'vitest'
import { findForm, initialFieldValues, parseForm } from '../forms.ts'

function parse(runbook: string, values: Record<string, string>) {
  const form = findForm(runbook)
  assert(form)
  const config = { scsi0: 'fast:vm-101-disk-0,size=32G' }
  const typed = { ...initialFieldValues(form, { config }, 0), ...values }
  return parseForm(form, { typed, config, guests: [], nodes: [], storages: [], guest: null, inside: null })
}

const share = { type: 'cifs', server: 'nas', share: 'backup' }

test.each([
  [String.raw`\\nas\backup`, share],
  [String.raw`"\\nas\备份（旧）\pve\"`, { ...share, share: '备份（旧）', subdir: '/pve' }],
  [String.raw`\\nas`, { type: 'cifs', server: 'nas' }],
  ['smb://lena@nas/my%20backup', { ...share, share: 'my backup', username: 'lena' }],
  ['//nas/backup', share],
  ['nas:/volume1/backup', { type: 'nfs', server: 'nas', export: '/volume1/backup' }],
  ['https://pbs.lan:8007/#pbsDashboard', { type: 'pbs', server: 'pbs.lan' }],
  ['pbs.lan:8007', { type: 'pbs', server: 'pbs.lan' }],
  ['http://nas:5000/', { type: 'nfs', server: 'nas' }],
  ['[fd00::5]', { server: 'fd00::5' }],
  ['fd00::8007', { type: 'nfs', server: 'fd00::8007' }],
  ['192。168。1。5', { server: '192.168.1.5' }],
])('the server %s is split into its fields', (server, expected) => {
  const { input, problems } = parse('storage-add', { server })
  expect(input).toMatchObject(expected)
  expect(problems).not.toHaveProperty('server')
})

test.each(['nas:2050', 'ftp://nas/backup', 'smb://lena:secret@nas/backup'])(
  '%s is refused, not shortened',
  (server) => {
    expect(parse('storage-add', { server }).problems).toHaveProperty('server')
  },
)

test.each([
  ['storage-add', { type: 'cifs', share: 'backup/pve' }, { share: 'backup', subdir: '/pve' }],
  ['storage-add', { type: 'pbs', server: 'pbs.lan:443' }, { server: 'pbs.lan', port: 443 }],
  [
    'storage-add',
    { type: 'cifs', share: '备份（旧）', password: '１２。' },
    { share: '备份（旧）', password: '１２。' },
  ],
  ['backup-job-create', { time: '30 2 * * *' }, { time: '02:30' }],
  ['backup-job-create', { time: '2:30' }, { time: '02:30' }],
  ['backup-job-create', { time: '02：30' }, { time: '02:30' }],
  ['replication-create', { schedule: '*/30 * * * *' }, { schedule: '*/30' }],
  ['replication-create', { schedule: 'weekly' }, { schedule: 'weekly' }],
  ['guest-disk-grow', { disk: 'scsi0', gib: '６４' }, { gib: 64 }],
  ['guest-disk-grow', { disk: 'scsi0', gib: '64Gi' }, { gib: 64 }],
  ['guest-disk-grow', { disk: 'scsi0', gib: '+10G' }, { gib: 42 }],
  ['guest-clones', { tags: '1，3' }, { tags: ['1', '3'] }],
  ['vm-create', { name: '\u200Bweb－1' }, { name: 'web-1' }],
])('%s reads %j', (runbook, values, expected) => {
  expect(parse(runbook, values).input).toMatchObject(expected)
})
