import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { replaceLineCommand } from '@steward/runbooks'

test.each(['c 10:* rwm', "/a\\040b'$(echo x) & [x] ^.$", 'x/;d;s/x/\\1/'])(
  'only the current line %s changes',
  (value) => {
    const file = join(mkdtempSync(join(tmpdir(), 'lxc-')), '200.conf')
    const config = (line: string) => `arch: amd64\n${line}\nlxc.a: ${value}2\n\n[old]\nlxc.a: ${value}\n`
    writeFileSync(file, config(`lxc.a = ${value}`))
    execFileSync('sh', ['-c', replaceLineCommand(file, 'lxc.a', value, `#lxc.a: ${value}`)])
    expect(readFileSync(file, 'utf8')).toBe(config(`#lxc.a: ${value}`))
  },
)
