import { expect, test } from 'vitest'
import { createSignInRateLimiter } from './address-limit.ts'

const times = <Result>(count: number, make: () => Promise<Result>) =>
  Promise.allSettled(Array.from({ length: count }, make))

test('fifty users behind one router sign in at the same time', async () => {
  const limit = createSignInRateLimiter({ monotonic: () => 0 })
  const results = await times(50, () => limit('office', async () => 'ticket'))
  expect(results.filter(({ status }) => status === 'fulfilled')).toHaveLength(50)
})

test('an address gets twelve guesses a minute, also in parallel or between successful sign-ins', async () => {
  let now = 0
  let guesses = 0
  const limit = createSignInRateLimiter({ monotonic: () => now })
  const guess = () =>
    limit('guesser', async () => {
      guesses += 1
      throw new Error('refused')
    })
  await times(6, guess)
  await limit('guesser', async () => 'ticket')
  await times(50, guess)
  expect(guesses).toBe(12)
  await expect(guess()).rejects.toMatchObject({ code: 'too-many-requests' })
  expect(await limit('other', async () => 'ticket')).toBe('ticket')
  now += 60_000
  await times(50, guess)
  expect(guesses).toBe(24)
})

test('the addresses of one IPv6 network share their guesses', async () => {
  const limit = createSignInRateLimiter({ monotonic: () => 0 })
  const guess = (address: string) => limit(address, () => Promise.reject(new Error('refused')))
  for (let host = 1; host <= 12; host += 1) await expect(guess(`2001:db8:0:1::${host}`)).rejects.toThrow('refused')
  await expect(guess('2001:db8:0:1::99')).rejects.toMatchObject({ code: 'too-many-requests' })
  await expect(guess('2001:db8:0:2::1')).rejects.toThrow('refused')
})
