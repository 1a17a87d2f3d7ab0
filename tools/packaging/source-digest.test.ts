import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { rebuildIfChanged } from './source-digest.ts'

test('of two builds that are started at the same time, the second uses the result of the first', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'steward-build-'))
  let atWork = 0
  let builds = 0
  const build = async () => {
    builds += 1
    atWork += 1
    expect(atWork).toBe(1)
    await setTimeout(50)
    atWork -= 1
  }
  await Promise.all([
    rebuildIfChanged(folder, ['package.json'], build),
    rebuildIfChanged(folder, ['package.json'], build),
  ])
  expect(builds).toBe(1)
  rmSync(folder, { recursive: true })
})
