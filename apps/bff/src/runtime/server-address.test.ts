import { expect, test } from 'vitest'
import { findServerAddress } from './server-address.ts'

test.each([
  [true, 'https://192.168.1.133:9000', {}, '192.168.1.133 9000'],
  [true, 'https://192.168.1.133:9000', { sourceAddress: '10.0.0.5' }, '10.0.0.5 9000'],
  [true, 'https://192.168.1.80', { trustedProxy: ['192.168.1.80'] }, 'null 8088'],
  [true, 'https://203.0.113.7', {}, 'null 8088'],
  [false, 'https://192.168.1.133:9000', {}, 'null 8088'],
])('in a container: %s, opened at %s, with %j', async (isInContainer, url, settings, expected) => {
  const found = await findServerAddress(
    { port: 8088, trustedProxy: [], sourceAddress: null, ...settings },
    isInContainer,
    url,
  )
  expect(`${found.sourceAddress} ${found.port}`).toBe(expected)
})
