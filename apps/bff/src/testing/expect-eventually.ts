import { expect } from 'vitest'
import { advanceOneTick } from './time.ts'

/** `expect.poll` that lets simulated time pass between its attempts. */
export const expectEventually = <T>(check: () => T | Promise<T>) =>
  expect.poll(() => advanceOneTick().then(check), { interval: 0 })
