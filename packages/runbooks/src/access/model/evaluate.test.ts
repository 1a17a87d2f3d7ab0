import type { StoredSettings } from '@steward/pve-format'
import { expect, test } from 'vitest'
import type { AccessConfig } from './config.ts'
import { privilegesOf } from './evaluate.ts'

// Random permissions on PVE 9.2, and what /access/permissions answered. Empty answers are left out.
const config: AccessConfig = {
  user: new Map<string, StoredSettings>([
    ['ann@pve', { enable: '1', groups: 'a,b' }],
    ['bob@pve', { enable: '1', groups: 'a' }],
    ['cy@pve', { enable: '0' }],
  ]),
  'api-token': new Map<string, StoredSettings>([
    ['ann@pve!all', { privsep: '0' }],
    ['ann@pve!own', { privsep: '1' }],
    ['bob@pve!all', { privsep: '0' }],
    ['bob@pve!own', { privsep: '1' }],
    ['cy@pve!all', { privsep: '0' }],
    ['cy@pve!own', { privsep: '1' }],
  ]),
  group: new Map<string, StoredSettings>([
    ['a', { users: 'ann@pve,bob@pve' }],
    ['b', { users: 'ann@pve' }],
  ]),
  role: new Map<string, StoredSettings>([
    ['Run', { privs: 'VM.Console,VM.PowerMgmt' }],
    ['See', { privs: 'VM.Audit' }],
    ['Use', { privs: 'VM.Audit,VM.Console' }],
  ]),
  permission: new Map<string, StoredSettings>([
    ['@a / See', { propagate: '1' }],
    ['@a /pool/p/q NoAccess', { propagate: '1' }],
    ['@a /pool/p/q Use', { propagate: '1' }],
    ['@a /pool/p/q/r NoAccess', { propagate: '1' }],
    ['@a /pool/p/q/r Use', { propagate: '0' }],
    ['@a /vms/7101 NoAccess', { propagate: '1' }],
    ['@a /vms/7101 Use', { propagate: '1' }],
    ['@b / Run', { propagate: '1' }],
    ['@b /nodes/pve1 Use', { propagate: '1' }],
    ['ann@pve /pool/p/q Run', { propagate: '1' }],
    ['ann@pve!all /nodes/pve1 See', { propagate: '1' }],
    ['ann@pve!all /vms Run', { propagate: '1' }],
    ['ann@pve!all /vms/100 See', { propagate: '1' }],
    ['ann@pve!own /pool/p/q Run', { propagate: '0' }],
    ['ann@pve!own /storage See', { propagate: '0' }],
    ['ann@pve!own /vms/100 See', { propagate: '1' }],
    ['ann@pve!own /vms/7101 Use', { propagate: '1' }],
    ['bob@pve / Use', { propagate: '1' }],
    ['bob@pve /pool/p/q/r Use', { propagate: '1' }],
    ['bob@pve!own /pool/p/q/r Use', { propagate: '1' }],
    ['bob@pve!own /vms/100 Use', { propagate: '0' }],
    ['bob@pve!own /vms/7101 See', { propagate: '1' }],
    ['bob@pve!own /vms/7101 Use', { propagate: '1' }],
    ['cy@pve /storage/local See', { propagate: '0' }],
    ['cy@pve!own /pool NoAccess', { propagate: '0' }],
  ]),
  'pool-member': new Map<string, StoredSettings>([
    ['p /storage/local', {}],
    ['p /vms/7101', {}],
    ['p/q/r /storage/local', {}],
    ['p/q/r /vms/7102', {}],
  ]),
}
const paths = [
  '/',
  '/vms',
  '/vms/7101',
  '/vms/7102',
  '/vms/100',
  '/pool',
  '/pool/p',
  '/pool/p/q',
  '/pool/p/q/r',
  '/storage',
  '/storage/local',
  '/nodes/pve1',
]
const answers = {
  'ann@pve': {
    '/': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/vms': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/vms/100': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/pool': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/pool/p': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/pool/p/q': 'VM.Console,VM.PowerMgmt',
    '/storage': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/nodes/pve1': 'VM.Audit,VM.Console',
  },
  'bob@pve': {
    '/': 'VM.Audit,VM.Console',
    '/vms': 'VM.Audit,VM.Console',
    '/vms/7102': 'VM.Audit,VM.Console',
    '/vms/100': 'VM.Audit,VM.Console',
    '/pool': 'VM.Audit,VM.Console',
    '/pool/p': 'VM.Audit,VM.Console',
    '/pool/p/q/r': 'VM.Audit,VM.Console',
    '/storage': 'VM.Audit,VM.Console',
    '/storage/local': 'VM.Audit,VM.Console',
    '/nodes/pve1': 'VM.Audit,VM.Console',
  },
  'cy@pve': { '/storage/local': 'VM.Audit' },
  'ann@pve!own': { '/vms/100': 'VM.Audit', '/pool/p/q': 'VM.Console,VM.PowerMgmt', '/storage': 'VM.Audit' },
  'ann@pve!all': {
    '/': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/vms': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/vms/100': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/pool': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/pool/p': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/pool/p/q': 'VM.Console,VM.PowerMgmt',
    '/storage': 'VM.Audit,VM.Console,VM.PowerMgmt',
    '/nodes/pve1': 'VM.Audit,VM.Console',
  },
  'bob@pve!own': {
    '/vms/7102': 'VM.Audit,VM.Console',
    '/vms/100': 'VM.Audit,VM.Console',
    '/pool/p/q/r': 'VM.Audit,VM.Console',
    '/storage/local': 'VM.Audit,VM.Console',
  },
}

test.each(Object.entries(answers))('%s has the privileges that PVE reports', (holder, recorded) => {
  const computed = paths.map((path) => [path, [...privilegesOf(config, holder, path)].toSorted().join()])
  expect(Object.fromEntries(computed.filter(([, privileges]) => privileges))).toEqual(recorded)
})
