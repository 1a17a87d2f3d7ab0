import { spawnSync } from 'node:child_process'
import { assert, expect, test } from 'vitest'
import { SecondFactorNeeded } from '../reader/errors.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { plannedStep } from '../testing/tables.ts'
import { member } from './testing/situations.ts'

const entry = { address: '192.0.2.2', port: 8006, fingerprint: 'AA' }
const withSecondFactor: Situation = {
  ...member,
  entry,
  async at(target) {
    if ('stranger' in target && target.stranger.address === entry.address) throw new SecondFactorNeeded('')
    return readerFor(member).at(target)
  },
}

test.each([
  ['joins an empty node', '{"version": 1}', true],
  ['stops at a new guest', '{"ids": {"100": { "node": "alder", "type": "qemu", "version": 1 }}}', false],
])('the manual command of a forced join %s', async (_, input, joins) => {
  const { act } = await plannedStep('node-rebuild', 'cluster-join-alder', withSecondFactor)
  assert(act?.kind === 'person')
  const line = act.commands?.[0]?.lines[0]
  assert(typeof line === 'string')
  const script = `pvecm() { echo "$@"; }; ${line.replace('/etc/pve/.vmlist', '-')}`
  expect(spawnSync('sh', ['-c', script], { input, encoding: 'utf8' }).stdout.includes('--force')).toBe(joins)
})
