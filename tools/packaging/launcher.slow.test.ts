import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'steward-launcher-'))
afterAll(() => rmSync(folder, { recursive: true }))
copyFileSync(join(import.meta.dirname, '../../steward.mjs'), join(folder, 'steward.mjs'))
mkdirSync(join(folder, 'lib'))
writeFileSync(
  join(folder, 'lib/steward.js'),
  'console.log(require("v8").getHeapStatistics().heap_size_limit / 2 ** 20)',
)

/** The limit that V8 reports includes three spaces of 4 MiB for new objects. */
const youngMib = 12

function start({ machineMib = 16_384, cgroupMib = 0, env = {} }) {
  const machine = `import os from 'node:os'; import module from 'node:module';
    os.totalmem = () => ${machineMib} * 2 ** 20; process.constrainedMemory = () => ${cgroupMib} * 2 ** 20;
    module.syncBuiltinESMExports()`
  const args = ['--import', `data:text/javascript,${encodeURIComponent(machine)}`, join(folder, 'steward.mjs')]
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { env, encoding: 'utf8' })
  return { heapMib: Number(stdout) - youngMib, stderr, status }
}

test.each([
  ['half of the machine’s memory', { machineMib: 2048 }, 1024],
  ['half of a container’s limit', { cgroupMib: 1024 }, 512],
  ['at least 256 MiB', { cgroupMib: 256 }, 256],
  ['at most 4 GiB', {}, 4096],
  ['what STEWARD_HEAP_MIB says', { env: { STEWARD_HEAP_MIB: '700' } }, 700],
  ['what NODE_OPTIONS says', { env: { STEWARD_HEAP_MIB: '700', NODE_OPTIONS: '--max-old-space-size=900' } }, 900],
])('the heap is %s', (_, given, heapMib) => {
  expect(start(given).heapMib).toBe(heapMib)
})

test('a heap size that is not a number is refused with an example', () => {
  expect(start({ env: { STEWARD_HEAP_MIB: '2G' } })).toMatchObject({
    status: 1,
    stderr: 'STEWARD_HEAP_MIB is "2G". It must be a number of MiB, at least 128, such as 1024.\n',
  })
})
