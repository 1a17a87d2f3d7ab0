import { createServer, type Server, type Socket } from 'node:net'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'
import { createApi } from '../api.ts'
import { PveError } from '../errors.ts'
import type { TestServer } from './server.ts'
import { createTransport, type RequestRecord, type TransportOptions } from '../transport.ts'

export const token = { kind: 'token', token: 'steward@pve!main=00000000-0000-0000-0000-000000000000' } as const
export const version = { version: '9.2.11', release: '9.2', repoid: 'x' }

export function connect(servers: readonly TestServer[], options: Partial<TransportOptions> = {}) {
  const records: RequestRecord[] = []
  const transport = createTransport({
    endpoints: servers.map(({ endpoint }) => endpoint),
    onRequest: (record) => records.push(record),
    ...options,
  })
  onTestFinished(() => transport.close())
  return { transport, api: createApi(transport, token), records }
}

export const failure = async (promise: Promise<unknown>): Promise<PveError> => {
  const error: unknown = await promise.then(
    () => null,
    (thrown: unknown) => thrown,
  )
  if (!(error instanceof PveError)) throw new Error(`no PveError but ${String(error)}`)
  return error
}

export async function listen(handle: (socket: Socket) => void): Promise<number> {
  const server: Server = createServer(handle)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close())
  const address = server.address()
  return typeof address === 'object' && address ? address.port : 0
}
