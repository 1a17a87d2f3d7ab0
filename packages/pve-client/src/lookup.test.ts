import { expect, test } from 'vitest'
import { lookupOrRecall } from './lookup.ts'

const addresses = [{ address: '192.0.2.7', family: 4 }]
const resolve = (name: string, code: string | null) =>
  new Promise((done) => {
    const lookup = (_: string, __: object, callback: (failure: object | null, found: unknown) => void) =>
      callback(code ? { code } : null, addresses)
    lookupOrRecall(name, {}, (failure, found) => done(failure ?? found), lookup as never)
  })

test('a name keeps its last address while DNS fails, but not once DNS says that it is gone', async () => {
  expect(await resolve('pve.test', 'EAI_AGAIN')).toEqual({ code: 'EAI_AGAIN' })
  await resolve('pve.test', null)
  expect(await resolve('pve.test', 'EAI_AGAIN')).toEqual(addresses)
  expect(await resolve('pve.test', 'ENOTFOUND')).toEqual({ code: 'ENOTFOUND' })
})
