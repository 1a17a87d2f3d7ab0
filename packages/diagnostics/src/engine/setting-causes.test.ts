import { expect, test } from 'vitest'
import { haDisarmed } from '../rules/ha/ha-disarmed.ts'
import { guestStartFailed } from '../rules/power/guest-start-failed.ts'
import { quorumLost } from '../rules/quorum/quorum-lost.ts'
import { storageFilling } from '../rules/storage/storage-filling.ts'
import { causingChanges } from './setting-causes.ts'

test.each([
  ['storage', 'content', 'iso', 'iso,snippets', []],
  ['storage', 'content', 'iso,snippets', 'iso', [guestStartFailed]],
  ['storage', 'prune-backups', 'keep-last=3', null, [storageFilling]],
  ['ha', 'state', 'started', 'stopped', []],
  ['corosync', 'ash.quorum_votes', '1', '3', [quorumLost]],
  ['guest', 'tags', null, 'web', []],
  ['guest', 'lxc.mount.entry', null, '/dev/dri', [guestStartFailed]],
] as const)('what %s %s from %s to %s can cause', (kind, key, from, to, caused) => {
  const version = { kind, changes: [{ key, from, to }] }
  const rules = [haDisarmed, guestStartFailed, quorumLost, storageFilling]
  expect(rules.filter(({ causedBy }) => causingChanges(causedBy, version).length > 0)).toEqual(caused)
})
