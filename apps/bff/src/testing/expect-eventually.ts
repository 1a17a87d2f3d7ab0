import { expect } from 'vitest'
import { advanceOneTick } from './time.ts'

/** A simulated minute. */
const maxSteps = 1200

type Poll<T> = ReturnType<typeof expect.poll<Awaited<T>>>

/** Like `expect.poll`, but simulated time passes between the attempts, and the limit is in that time too. */
export function expectEventually<T>(read: () => T, isNegated = false): Poll<T> {
  const assertion =
    (matcher: string | symbol) =>
    async (...expected: unknown[]) => {
      for (let step = 1; ; step += 1) {
        await advanceOneTick()
        try {
          const actual = expect(await read())
          const subject = isNegated ? actual.not : actual
          return void Reflect.apply(Reflect.get(subject, matcher), subject, expected)
        } catch (error) {
          if (step === maxSteps) throw error
        }
      }
    }
  return new Proxy(Object(), {
    get: (_, name) => (name === 'not' ? expectEventually(read, !isNegated) : assertion(name)),
  })
}
