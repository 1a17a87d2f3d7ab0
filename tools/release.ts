import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

const root = join(import.meta.dirname, '..')

/** The version of this commit. `stamp` is the time of the commit in digits, so that a later commit has a higher one. */
export function readRelease(): { version: string; stamp: string; epoch: string } {
  const { version }: { version: string } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const time = ['log', '-1', '--date=format:%Y%m%d%H%M%S', '--format=%cd %ct']
  const [stamp = '', epoch = ''] = execFileSync('git', time, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
    .trim()
    .split(' ')
  return { version, stamp, epoch }
}
