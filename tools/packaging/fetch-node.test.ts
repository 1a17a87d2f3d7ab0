import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { sha256 } from './checksums.ts'

const script = readFileSync(join(import.meta.dirname, '../../deploy/lxc/build.sh'), 'utf8')
const [fetchNode] = /^fetch_node\(\) \{$[^]*?^\}$/m.exec(script) ?? []

test.each([true, false])('the build in a container only unpacks a Node whose checksum is right: %s', (isRight) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'steward-node-'))
  const at = (path: string) => join(folder.path, path)
  const name = `node-v26.1.0-linux-${process.arch}`
  mkdirSync(at(`${name}/bin`), { recursive: true })
  writeFileSync(at(`${name}/bin/node`), '')
  execFileSync('tar', ['-czf', `${name}.tar.gz`, name], { cwd: folder.path })
  const sum = sha256(isRight ? readFileSync(at(`${name}.tar.gz`)) : Buffer.from('other'))
  writeFileSync(at('SHASUMS256.txt'), `${'0'.repeat(64)}  ${name}.tar.xz\n${sum}  ${name}.tar.gz\n`)
  const env = { PATH: process.env['PATH'], work: at('work'), node_files: `file://${folder.path}` }
  const { status } = spawnSync('sh', ['-c', `${fetchNode}\nfetch_node`], { env })
  expect([status === 0, existsSync(at('work/node/bin/node'))]).toEqual([isRight, isRight])
})
