import { flushCompileCache } from 'node:module'
import { afterAll, expect } from 'vitest'
import { recordCost } from '@steward/testing/cpu-time'

// Vitest runs this before each test file.
afterAll(() => {
  // Workers are killed, so they would never write it.
  flushCompileCache()
  recordCost(expect.getState().testPath ?? '')
})
