import { expect } from 'vitest'
import { step } from './time.ts'

/** `expect.poll` that lets simulated time pass between its attempts. */
export const expectEventually = <T>(check: () => T | Promise<T>) =>
  expect.poll(() => step().then(check), { interval: 0 })
