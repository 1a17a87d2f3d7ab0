import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { forbiddenCommands } from './testing/attacks.ts'
import { fakeNode, type FakeNode } from './testing/node.ts'

let node: FakeNode
beforeAll(() => {
  node = fakeNode()
})
afterAll(() => node.remove())

describe.each(['/bin/sh', '/bin/bash'])('under %s', (shell) => {
  let answers: ReturnType<FakeNode['askEach']>
  beforeAll(() => {
    answers = node.askEach(forbiddenCommands, shell)
  })

  test.each(forbiddenCommands.map((line, at) => [JSON.stringify(line).slice(0, 80), at] as const))(
    '%s is refused',
    (_, at) => {
      expect(answers[at]).toEqual({
        status: 126,
        out: '',
        err: expect.stringMatching(/^steward-dispatch refuses: [^\n]+\n$/),
        calls: '',
        syslog: expect.stringMatching(/^-t steward -p auth.warning -- refused [\x20-\x7e]{1,400}\n$/),
      })
    },
  )
})

test('a connection without a command gets no shell', () => {
  expect(node.ask(undefined)).toMatchObject({ status: 126, out: '' })
})
