import { expect, test } from 'vitest'
import { printed } from '../../testing/samples.ts'
import { readerFor } from '../../testing/situation.ts'
import { readHostPathProblems } from './host-paths.ts'

const mount = { mp0: '/srv,mp=/srv' }

test.each<[Record<string, string>, string | null, string[]]>([
  [mount, 'directory', []],
  [mount, null, ['power.paths-unchecked']],
  [{ scsi1: '/dev/sdb' }, 'missing', ['power.no-path']],
  [{ 'lxc.mount.entry': '/srv srv none rbind' }, 'missing', ['power.no-path']],
  [{ 'lxc.mount.entry': '/srv srv none bind,optional' }, 'missing', []],
])('%j, reported as %j, has the problems %j', async (lines, output, keys) => {
  const problems = await readHostPathProblems(
    'alder',
    lines,
    readerFor({ 'node.runCommand': output === null ? null : printed(output) }),
  )
  expect(problems.map(({ says }) => says.key)).toEqual(keys)
})
