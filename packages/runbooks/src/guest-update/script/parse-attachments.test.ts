import { expect, test } from 'vitest'
import { parseGuestAttachments } from './parse-attachments.ts'

test('a sandbox is also read from the dispatcher of 0.20.0, which names no program', () => {
  const rights = '@rights\n|107 erw 1 0 0 /my films\n|107 read-only /my films\n'
  const report = parseGuestAttachments(`@steward attachments\n@mounts\n@processes\n${rights}@end\n`)
  expect(report?.rights[0]?.sandbox).toEqual({ state: 'read-only', inside: [], outside: [] })
})
