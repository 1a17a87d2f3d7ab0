import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { eventually, startSteward } from '../../testing/steward.ts'
import { withWorkDirectory } from '../store/backup/work-directory.ts'

test('a running server removes the copy of a killed backup, but not that of a running one', async () => {
  const steward = await startSteward()
  onTestFinished(() => steward.end())
  const abandoned = join(steward.dataDir, 'tmp-steward-killed')
  mkdirSync(abandoned)
  writeFileSync(join(abandoned, 'steward.db'), 'copy')
  await withWorkDirectory(steward.dataDir, async (inUse) => {
    steward.clock.jump(600)
    await eventually(() => !existsSync(abandoned), 'the copy to be removed')
    expect(existsSync(inUse)).toBe(true)
  })
})
