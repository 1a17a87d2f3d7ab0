import { listEndpoints } from '@steward/contracts/schemas'
import { assert, expect, test } from 'vitest'
import { installTokenScope } from './token-scope.ts'

const authorization = 'PVEAPIToken=lena@pve!script=secret'

/** The headers that the handler of an endpoint with this access gets. */
async function headersAt(access: string, headers: object) {
  let hook = async (_request: object) => {}
  installTokenScope({ addHook: (_: string, added: typeof hook) => (hook = added) } as never)
  const endpoint = listEndpoints().find((candidate) => candidate.access === access && candidate.method !== 'GET')
  assert(endpoint)
  await hook({ method: endpoint.method, routeOptions: { url: endpoint.path }, headers })
  return headers
}

test('a token reaches an endpoint that accepts tokens', async () => {
  expect(await headersAt('token', { authorization })).toEqual({ authorization })
})

test.each(['session', 'admin'])(
  'an endpoint with %s access refuses a token, or drops it beside a cookie',
  async (access) => {
    await expect(headersAt(access, { authorization })).rejects.toMatchObject({ code: 'signed-out' })
    expect(await headersAt(access, { authorization, cookie: 'a=b' })).toEqual({ cookie: 'a=b' })
  },
)
