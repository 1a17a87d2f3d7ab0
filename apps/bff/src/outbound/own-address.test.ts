import { expect, test } from 'vitest'
import type { LastUsedBaseUrl } from '../data/store/tables/base-url.ts'
import { testClock } from '../testing/steward.ts'
import { createOwnAddresses } from './own-address.ts'

const day = 86_400

async function open(url: string | null = null) {
  let kept: LastUsedBaseUrl | null = null
  const clock = testClock()
  const store = { read: async () => kept, save: async (used: LastUsedBaseUrl) => void (kept = used) }
  return {
    clock,
    again: () => createOwnAddresses({ clock, store, url }),
    own: await createOwnAddresses({ clock, store, url }),
  }
}

test('an address that works only on this machine is not given to others, in any spelling', async () => {
  const { own } = await open()
  for (const address of ['http://localhost:8088', 'http://127.0.0.1:8088', 'http://[::1]:8088', 'http://a.localhost']) {
    await own.note(address)
    expect(own.forOthers(address), address).toBeNull()
  }
  expect(own.forOthers('http://192.168.1.5:8088')).toBe('http://192.168.1.5:8088')
})

test("an address that others can use is learnt from users' requests, and kept across a restart", async () => {
  const { own, clock, again } = await open()
  await own.note('https://steward.lan')
  await own.note('https://10.0.0.5:8088')
  expect(own.forOthers('http://localhost:8088')).toBe('https://steward.lan')
  expect((await again()).forOthers()).toBe('https://steward.lan')
  // The old address is no longer used.
  clock.jump(8 * day)
  await own.note('https://10.0.0.5:8088')
  expect(own.forOthers()).toBe('https://10.0.0.5:8088')
})

test('a configured address is always used', async () => {
  const { own } = await open('https://home.example/steward')
  await own.note('https://steward.lan')
  expect(own.forOthers('https://10.0.0.5:8088')).toBe('https://home.example/steward')
})
