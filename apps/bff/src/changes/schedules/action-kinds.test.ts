import { expect, test } from 'vitest'
import { privilegesOfRole } from '../../tokens/kinds.ts'
import { kindOf } from './action-kinds.ts'

const permissionsFor = (action: never) => kindOf(action).permissions(action)
const grantsFor = (action: never, context: typeof circumstances) => kindOf(action).grants(action, context)

const guests = { vmids: [101] }
const power = 'VM.Audit VM.PowerMgmt'
const circumstances = {
  confirmedGuests: [102],
  hasCeph: false,
  mayGrantOnStorages: true,
  backupStorages: ['nas'],
  isBefore9: false,
}

test.each([
  [{ kind: 'start', guests }, '/vms/101', power, []],
  [{ kind: 'shutdown', guests: { pool: 'family' } }, '/pool/family', power, []],
  [{ kind: 'reboot', guests: { tag: 'web' } }, '/vms', power, ['/storage PVEAuditor']],
  [{ kind: 'snapshot', guests }, '/vms/101', 'VM.Audit VM.Snapshot', ['/storage PVEAuditor']],
  [{ kind: 'guest-update-check', guests }, '/vms/101', 'VM.Audit VM.GuestAgent.Unrestricted', []],
  [
    { kind: 'guest-updates', guests },
    '/vms/101',
    'VM.Audit VM.Backup VM.GuestAgent.Unrestricted VM.PowerMgmt VM.Snapshot',
    ['/storage PVEAuditor', '/storage/nas Datastore.AllocateSpace Datastore.Audit'],
  ],
  [
    { kind: 'node-updates', nodes: ['alder'] },
    '/nodes/alder',
    'Sys.Audit Sys.Modify Sys.PowerMgmt',
    ['/ PVEAuditor', '/vms/102 VM.Audit VM.Migrate VM.PowerMgmt'],
  ],
])('%j needs on %s %s, and its token gets only that and %j', (action, on, privileges, more) => {
  const needs = permissionsFor(action as never).map(({ path, privilege }) => `${path} ${privilege}`)
  expect(needs.toSorted()).toEqual(privileges.split(' ').map((privilege) => `${on} ${privilege}`))

  const grants = grantsFor(action as never, circumstances)
  const granted = grants.map(({ path, role }) => `${path} ${privilegesOfRole(role)?.toSorted().join(' ') ?? role}`)
  expect(granted.toSorted()).toEqual([`${on} ${privileges}`, ...more].toSorted())
})

test('the permission to set Ceph’s flags does not reach below /', () => {
  const grants = grantsFor({ kind: 'node-updates', nodes: [] } as never, {
    ...circumstances,
    hasCeph: true,
  })
  expect(grants).toContainEqual({ path: '/', role: 'StewardCephFlags', propagate: false })
})

test.each([
  ['guest-update-check', 'StewardGuestUpdateCheck8', false, 'StewardGuestUpdateCheck'],
  ['guest-updates', 'StewardGuestUpdate8', true, 'StewardGuestUpdate8'],
  ['application-updates', 'StewardGuestUpdate', true, 'StewardGuestUpdate8'],
  ['guest-updates', 'PVEAuditor', true, 'PVEAuditor'],
])('for %s, the role %s is renewed for the release (before 9: %s)', (kind, role, isBefore9, renewed) => {
  expect(kindOf({ kind } as never).roleForRelease?.(role, isBefore9)).toBe(renewed)
})
