import { say } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { inEnglish } from '../runs/english-messages.ts'
import { reasonOf } from './firing.ts'

test.each(['problem-storage-filling', '101/problem-storage-filling'])(
  'the hidden problem %s is named by its rule',
  (id) => {
    expect(inEnglish(reasonOf({ id, level: 'block', says: say('safety.problem-hidden') }))).toMatch(/\sstorage-filling/)
  },
)
