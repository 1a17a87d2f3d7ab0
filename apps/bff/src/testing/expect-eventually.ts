import { expect } from 'vitest'
import { step } from './time.ts'

/** `expect.poll` that lets simulated time pass between its attempts. */
export const expectEventually = <T>(look: () => T | Promise<T>) => expect.poll(() => step().then(look), { interval: 0 })
