import { expect, test } from 'vitest'
import { openToy } from './engine/testing/toy.ts'
import { upgradeReadings, upgradeWithDefaults } from './stored-readings.ts'
import { upgradeRun } from './upgrade-run.ts'

const { actor: _, elsewhere: __, viaSsh: ___, readingsVersion: ____, ...earlier } = openToy([]).run

test.each([
  ['lena@pve', { kind: 'user' }],
  ['hi!there@pve', { kind: 'user' }],
  ['steward-board@pve!board-1a2b', { kind: 'token', scope: 'power' }],
])('a run of %s from before actors gets the actor %o', (user, actor) => {
  const run = upgradeRun({ ...earlier, runbook: 'many', facts: {}, steps: [], user })
  expect(run).toMatchObject({ actor, elsewhere: {}, viaSsh: [] })
})

test('readings are upgraded only if they are older than the runbook', () => {
  const book = { stored: upgradeWithDefaults<{ size: number; pool: string | null }>(2, { pool: null }) }
  const upgrade = (version: number) => upgradeReadings(book as never, { size: 1 }, { version, input: null })
  expect(upgrade(1)).toEqual({ size: 1, pool: null })
  expect(upgrade(2)).toEqual({ size: 1 })
})
