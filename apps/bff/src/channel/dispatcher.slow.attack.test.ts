import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { forbiddenCommands } from './testing/attacks.ts'
import { fakeNode, type FakeNode } from './testing/node.ts'

let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())

describe.each(['/bin/sh', '/bin/bash'])('under %s', (shell) => {
  test.each(forbiddenCommands.map((line) => [JSON.stringify(line).slice(0, 80), line] as const))(
    '%s is refused',
    (_, line) => {
      const { status, out, err } = node.ask(line, { shell })
      expect(status).toBe(126)
      expect(out).toBe('')
      expect(err).toMatch(/^steward-dispatch refuses: [^\n]+\n$/)
      expect(node.calls()).toEqual([])
      expect(node.syslog()).toMatch(/^-t steward -p auth.warning -- refused [\x20-\x7e]{1,400}\n$/)
    },
  )
})

test('a connection without a command gets no shell', () => {
  expect(node.ask(undefined)).toMatchObject({ status: 126, out: '' })
})
