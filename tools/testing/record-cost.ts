import { afterAll, expect } from 'vitest'
import { recordCost } from '@steward/testing/cpu-time'

// Vitest runs this before each test file.
afterAll(() => recordCost(expect.getState().testPath ?? ''))
