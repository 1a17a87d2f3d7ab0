import type { GuestRow, NodeRow, TaskRow } from '@steward/contracts'
import { describe, expect, test } from 'vitest'
import { checkFeaturePermissions } from './features.ts'
import { fullAccess, accessFilterOf, hasPrivilegeAt, outdatedGuestDenyKey, type PermissionMap } from './visibility.ts'

const guest = (id: string, pool: string | null = null) =>
  ({ id, vmid: Number(id), pool, node: 'a', address: null, addresses: [] as GuestRow['addresses'] }) as GuestRow
const auditor: PermissionMap = Object.fromEntries(
  ['/', '/vms', '/nodes', '/storage'].map((path) => [path, { 'VM.Audit': 1, 'Sys.Audit': 1, 'Datastore.Audit': 1 }]),
)

describe('permissions', () => {
  test('the nearest listed path decides, and only propagating permissions are inherited', () => {
    const permissions: PermissionMap = {
      '/': { 'Sys.Audit': 0 },
      '/vms': { 'VM.Audit': 1 },
      '/vms/100': { 'VM.PowerMgmt': 1 },
    }
    expect(hasPrivilegeAt(permissions, '/', 'Sys.Audit')).toBe(true)
    expect(hasPrivilegeAt(permissions, '/nodes/a', 'Sys.Audit')).toBe(false)
    expect(hasPrivilegeAt(permissions, '/vms/101', 'VM.Audit')).toBe(true)
    expect(hasPrivilegeAt(permissions, '/vms/100', 'VM.Audit')).toBe(false)
  })

  test('without permissions nothing is visible', () => {
    const access = accessFilterOf('nobody@pve', {}, new Set())
    expect(access.row.guests(guest('100'))).toBeNull()
    expect(access.row.tasks({ user: 'root@pam' } as TaskRow)).toBeNull()
    expect(access.row.nodes({ name: 'a', state: 'online', cpu: 0.5, address: '10.0.0.1' } as NodeRow)).toMatchObject({
      state: 'online',
      cpu: null,
      address: null,
      unknown: 'no-right',
    })
  })

  test('users who may see everything share a view, and so do users with equal permissions', () => {
    const withAgent = {
      ...auditor,
      '/nodes': { 'Sys.Audit': 1, 'Sys.Syslog': 1 },
      '/vms': { 'VM.Audit': 1, 'VM.GuestAgent.Audit': 1 },
    }
    expect(accessFilterOf('a@pve', withAgent, new Set())).toBe(fullAccess)
    expect(accessFilterOf('b@pve', withAgent, new Set())).toBe(fullAccess)
    expect(accessFilterOf('a@pve', auditor, new Set()).key).toBe(accessFilterOf('b@pve', auditor, new Set()).key)
    const some: PermissionMap = { '/vms/100': { 'VM.Audit': 1 } }
    expect(accessFilterOf('a@pve', some, new Set()).key).toBe(accessFilterOf('a@pve', { ...some }, new Set()).key)
    // Users see their own tasks, so those without Sys.Audit never share a view.
    expect(accessFilterOf('a@pve', some, new Set()).key).not.toBe(accessFilterOf('b@pve', some, new Set()).key)
  })

  test('objects that PVE leaves out of a user’s own list stay hidden, even if the permissions would allow them', () => {
    const access = accessFilterOf('a@pve', auditor, new Set(['guest/100']))
    expect(access.row.guests(guest('100'))).toBeNull()
    expect(access.row.guests(guest('101'))).not.toBeNull()
  })

  test('data from a guest agent is visible only with the permission to ask the agent', () => {
    const address = { text: '192.0.2.7', toldAt: 5 }
    const row = { ...guest('100'), address, addresses: [address], proposedWebPage: 'http://192.0.2.7:8096/' }
    const seenBy = (permissions: PermissionMap['']) =>
      accessFilterOf('a@pve', { '/vms': permissions ?? {} }, new Set()).row.guests(row)
    expect(seenBy({ 'VM.Audit': 1 })).toMatchObject({ address: null, addresses: [], proposedWebPage: null })
    const auditor = accessFilterOf('a@pve', { '/vms': { 'VM.Audit': 1 } }, new Set())
    expect(auditor.row.guests({ ...row, kind: 'lxc' })?.addresses).toEqual([address])
    expect(seenBy({ 'VM.Audit': 1, 'VM.GuestAgent.Audit': 1 })?.address?.text).toBe('192.0.2.7')
    // The permission to run commands in a guest includes the lesser agent permissions.
    expect(seenBy({ 'VM.Audit': 1, 'VM.GuestAgent.Unrestricted': 1 })?.address?.text).toBe('192.0.2.7')
  })

  test.each<[PermissionMap, boolean]>([
    [{}, false],
    [{ '/vms': { 'VM.Audit': 1, 'VM.Monitor': 1 } }, true],
    [{ '/vms': { 'VM.Audit': 1, 'VM.GuestAgent.Unrestricted': 1 } }, true],
    [{ '/vms': { 'VM.Audit': 1, 'VM.GuestAgent.Audit': 0 } }, false],
    [{ '/vms': { 'VM.Audit': 1, 'VM.GuestAgent.Audit': 1 }, '/vms/100': { 'VM.Audit': 1 } }, false],
  ])('an auditor of the whole cluster with %j sees addresses from the agent: %s', (more, isShown) => {
    const addresses = [{ text: '192.0.2.7', toldAt: 5 }]
    const access = accessFilterOf('a@pve', { ...auditor, ...more }, new Set())
    expect(access.row.guests({ ...guest('100'), addresses })?.addresses).toEqual(isShown ? addresses : [])
    expect(access.seesAll).toBe(true)
  })

  test('a permission on a pool covers its members', () => {
    const access = accessFilterOf('a@pve', { '/pool/family': { 'VM.Audit': 1 } }, new Set())
    expect(access.row.guests(guest('100', 'family'))).not.toBeNull()
    expect(access.row.guests(guest('101', 'work'))).toBeNull()
  })

  test('everybody sees whether there is quorum, and only users with the permission see who votes', () => {
    const quorum = { state: 'quorate', votes: [{ node: 'a', votes: 1, present: true }], views: [] }
    const clusterStatus = { quorum, judgement: { unchecked: [] }, parts: [] } as never
    expect(accessFilterOf('a@pve', {}, new Set()).cluster(clusterStatus).quorum).toMatchObject({
      state: 'quorate',
      unknown: 'no-right',
      votes: [],
    })
  })
})

describe('an auditor with one restriction', () => {
  const other = { 'Pool.Audit': 1 }
  const finding = (kind: string, id: string) => ({ subject: { kind, id }, params: { storage: 'nas' } }) as never
  const ofGuest = ['guest', 'guestProblem']
  const ofStorage = ['storage', 'storageProblem']

  test.each<[PermissionMap, string[], string[]]>([
    [{}, [], []],
    [{}, ['guest/101'], []],
    [{ '/': other }, [], ['task', 'clusterProblem']],
    [{ '/vms': other }, [], ofGuest],
    [{ '/vms': { 'VM.Audit': 0 } }, [], ofGuest],
    [{ '/vms/100': { 'Sys.Audit': 1, 'Datastore.Audit': 1 } }, [], ofGuest],
    [{ '/vms': other, '/pool': { 'VM.Audit': 1 } }, [], ofGuest],
    [{}, ['guest/100'], ofGuest],
    [{ '/storage': other }, [], ofStorage],
    [{ '/storage/nas': other }, [], ofStorage],
    [{ '/storage/nas': { 'Datastore.AllocateSpace': 1 } }, [], ['storageProblem']],
    [{}, ['storage/a/nas'], ofStorage],
    [{ '/nodes': other }, [], ['metrics', 'nodeProblem']],
    [{ '/nodes/a': other }, [], ['metrics', 'nodeProblem']],
  ])('with %j and without %j does not see %j', (narrower, denied, hidden) => {
    const { row, seesAll } = accessFilterOf('a@pve', { ...auditor, ...narrower }, new Set(denied))
    expect(seesAll).toBe(hidden.length + denied.length === 0)
    const seen = {
      guest: row.guests(guest('100')),
      storage: row.storages({ id: 'a/nas', storage: 'nas' } as never),
      metrics: row.nodes({ name: 'a', cpu: 0.5 } as NodeRow)?.cpu,
      task: row.tasks({ user: 'root@pam' } as TaskRow),
      ownTask: row.tasks({ user: 'a@pve' } as TaskRow),
      guestProblem: row.findings(finding('guest', '100/scsi0')),
      storageProblem: row.findings(finding('storage', 'a/nas')),
      nodeProblem: row.findings(finding('node', 'a')),
      clusterProblem: row.findings(finding('cluster', '')),
    }
    expect(Object.entries(seen).flatMap(([name, shown]) => (shown ? [] : [name]))).toEqual(hidden)
  })

  test('shares no view with one who has another restriction', () => {
    const keys = ['100', '101'].flatMap((id) => [
      accessFilterOf('a@pve', { ...auditor, [`/vms/${id}`]: other }, new Set()).key,
      accessFilterOf('a@pve', auditor, new Set([`guest/${id}`])).key,
    ])
    expect(new Set(keys).size).toBe(4)
  })

  test('does not see PVE’s error messages, which may name hidden objects', () => {
    const error = { message: 'VM 100 is locked' }
    const status = { judgement: { unchecked: [error] }, parts: [{ error }] } as never
    expect(accessFilterOf('a@pve', auditor, new Set(['guest/100'])).cluster(status)).toEqual({
      judgement: { unchecked: [{ message: '' }] },
      parts: [{ error: { message: '' } }],
    })
  })
})

describe('a user of one guest', () => {
  const permissions = { '/vms/100': { 'VM.Audit': 1 } }

  test('does not see the former guest with its VMID', () => {
    const former = guest('100', 'work')
    const { row } = accessFilterOf('a@pve', permissions, new Set([outdatedGuestDenyKey(former)]))
    expect([former, guest('100')].map(row.guests)).toEqual([null, guest('100')])
  })

  test('sees its configured address, but not the one from its agent', () => {
    const configured = { text: '192.0.2.6', toldAt: null }
    const addresses = [{ text: '192.0.2.7', toldAt: 5 }, configured]
    const { row } = accessFilterOf('a@pve', permissions, new Set())
    expect(row.guests({ ...guest('100'), addresses, proposedWebPage: 'http://192.0.2.7/' })).toMatchObject({
      addresses: [configured],
      proposedWebPage: null,
    })
  })
})

describe('features', () => {
  const roles = new Map([['PVEAuditor', new Set(['VM.Audit', 'Sys.Audit'])]])

  test('each role that a token and its user need is named once', () => {
    const judged = { identity: 'reader@pve!steward', permissions: {}, owner: {}, roles, major: 9, now: 1 }
    for (const { commands } of checkFeaturePermissions(judged).features)
      expect(commands).toEqual([...new Set(commands)])
  })

  test('a privilege-separated token without an ACL is recognised, and both it and its user get the permission', () => {
    const check = checkFeaturePermissions({
      identity: 'steward@pve!reading',
      permissions: {},
      owner: null,
      roles,
      major: 9,
      now: 1,
    })
    expect(check.separatedWithoutAcl).toBe(true)
    expect(check.features.find((item) => item.feature === 'guests')?.commands).toEqual([
      'pveum acl modify / --users steward@pve --roles PVEAuditor',
      "pveum acl modify / --tokens 'steward@pve!reading' --roles PVEAuditor",
    ])
  })

  test('the permission to ask the agent has another name before PVE 9', () => {
    const agent = (major: number) =>
      checkFeaturePermissions({ identity: 'a@pam', permissions: {}, owner: null, roles, major, now: 1 }).features.find(
        (item) => item.feature === 'agent',
      )?.needs[0]?.privilege
    expect([agent(8), agent(9)]).toEqual(['VM.Monitor', 'VM.GuestAgent.Audit'])
  })
})

test.each([
  ['VM.PowerMgmt', '…'],
  ['VM.Console', 'openssl'],
  ['VM.GuestAgent.Audit', 'openssl'],
])('with %s, a problem names the packages %s', (privilege, packages) => {
  const access = accessFilterOf('mia@pve', { '/vms/101': { 'VM.Audit': 1, [privilege]: 1 } }, new Set())
  const row = {
    subject: { kind: 'guest', id: '101' },
    params: { packages: 'openssl' },
    evidence: ['openssl'],
  }
  expect(access.row.findings(row as never)).toMatchObject({
    params: { packages },
    evidence: packages === '…' ? [] : ['openssl'],
  })
})

test.each(['node-offline', 'quorum-lost', 'quorum-split', 'ha-reset-node'])(
  '%s names no guests to an auditor of nodes',
  (rule) => {
    const access = accessFilterOf('mia@pve', { '/nodes': { 'Sys.Audit': 1 } }, new Set())
    const row = { rule, subject: { kind: 'node', id: 'a' }, params: { names: 'web', movable: 'web' } }
    expect(access.row.findings(row as never)?.params).toEqual({ names: '…', movable: '…' })
  },
)

test.each(['Sys.Syslog', 'VM.GuestAgent.Audit'])('an auditor with only %s more still has a filter', (privilege) => {
  expect(accessFilterOf('mia@pve', { '/': { ...auditor['/'], [privilege]: 1 } }, new Set())).not.toBe(fullAccess)
})

test('an auditor of nodes is not told which guest keeps the disks busy', () => {
  const access = accessFilterOf('mia@pve', { '/nodes': { 'Sys.Audit': 1 } }, new Set())
  const row = {
    rule: 'node-iowait-high',
    subject: { kind: 'node', id: 'a' },
    params: { percent: 40, context: 'guest', busiest: '100', busiestName: 'web' },
    repairs: ['guests/100', 'nodes/a'].map((path) => ({ kind: 'page', path })),
  }
  expect(access.row.findings(row as never)).toEqual({ ...row, params: { percent: 40 }, repairs: row.repairs.slice(1) })
})
