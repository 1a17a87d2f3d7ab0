import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { dispatcherArguments } from '@steward/runbooks'
import { fakeNode, type FakeNode } from './testing/node.ts'

/** These tests write APT sources with a stolen Steward key. No source may let APT install unsigned packages. */
let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())

const stanza = (line: string) => `Types: deb\nURIs: http://deb.debian.org/debian\nSuites: trixie\n${line}\n`
const sources = [
  'Trusted: yes',
  'trusted: yes',
  ' Trusted: yes',
  'Allow-Insecure: yes',
  'Allow-Weak: yes',
  'Allow-Downgrade-To-Insecure: yes',
  'Check-Valid-Until: no',
  'Signed-By: /tmp/evil.gpg',
  'Signed-By: /usr/share/keyrings/../../../tmp/evil.gpg',
  'Signed-By: /usr/share/keyrings/a.gpg /tmp/evil.gpg',
  'Signed-By:\n -----BEGIN PGP PUBLIC KEY BLOCK-----',
  'URIs: file:/tmp/repository',
  'URIs: copy:/tmp/repository',
  'URIs: cdrom:[x]/',
  'URIs: http://user:secret@example.org/debian',
  'URIs: http://example.org/$(ARCH)',
  'URIs: http://example.org/debian\n file:/tmp/repository',
  'Enabled: yes\r',
  'deb http://deb.debian.org/debian trixie main',
]
const lists = [
  'deb [trusted=yes] http://example.org/debian trixie main',
  'deb [signed-by=/usr/share/keyrings/a.gpg trusted=yes] http://example.org/debian trixie main',
  'deb [allow-insecure=yes] http://example.org/debian trixie main',
  'deb [signed-by=/tmp/evil.gpg] http://example.org/debian trixie main',
  'deb file:/tmp/repository trixie main',
  'deb\thttp://example.org/debian [trusted=yes] trixie',
  ' deb http://example.org/debian trixie main',
  'Types: deb',
]

describe.each(['/bin/sh', '/bin/bash'])('under %s', (shell) => {
  test.each([
    ...sources.map((line) => ['/etc/apt/sources.list.d/x.sources', stanza(line), line] as const),
    ...lists.map((line) => ['/etc/apt/sources.list.d/x.list', `${line}\n`, line] as const),
    ...lists.map((line) => ['/etc/apt/sources.list', `${line}\n`, line] as const),
  ])('%s rejects %j', (file, content) => {
    const { status, err } = node.ask(`apt-sources replace ${file} none ${content.length}`, { input: content, shell })
    expect(err).toContain('a line that is not allowed')
    expect(status).toBe(1)
    expect(node.has(file)).toBe(false)
    expect(() => dispatcherArguments({ name: 'apt-sources-replace', file, digest: 'none', content })).toThrow()
  })
})
