import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { createApi } from './api.ts'
import type { PveAuth } from './auth.ts'
import { PveError } from './errors.ts'
import { type RequestHandler, respondOk, respondWithError, startServer } from './testing/server.ts'
import { createTransport } from './transport.ts'

const secret = '01234567-89ab-cdef-0123-456789abcdef'
const token: PveAuth = { kind: 'token', token: `steward@pve!main=${secret}` }
const ticket: PveAuth = { kind: 'ticket', ticket: 'PVE:root@pam:6B02FE00::c2ln/+==', csrf: '6B02FE00:csrf/+' }

async function setUp(answer: RequestHandler, auth: PveAuth | (() => PveAuth) = token) {
  const server = await startServer('pve1', answer)
  const transport = createTransport({ endpoints: [server.endpoint] })
  onTestFinished(() => transport.close())
  return { server, transport, api: createApi(transport, auth) }
}

const failure = async (promise: Promise<unknown>): Promise<PveError> => {
  const error: unknown = await promise.then(
    () => null,
    (thrown: unknown) => thrown,
  )
  if (!(error instanceof PveError)) throw new Error(`no PveError but ${String(error)}`)
  return error
}

describe('requests', () => {
  it('wait for the node in their path, unless they wake it', async () => {
    const { api, transport } = await setUp(respondOk(null))
    const send = vi.spyOn(transport, 'send')
    for (const last of ['status', 'wakeonlan']) await api.callRaw({ method: 'POST', path: `/nodes/pve2/${last}` })
    expect(send.mock.calls.map(([{ node }]) => node)).toEqual(['pve2', null])
  })

  it('carry a token without cookie or CSRF header', async () => {
    const { server, api } = await setUp(respondOk(null))
    await api.call('taskStop', { node: 'pve1', upid: 'UPID:pve1:00000001:00000002:6B02FE00:vzdump::root@pam:' })
    const [seen] = server.seen
    expect(seen).toMatchObject({ method: 'DELETE', body: '' })
    expect(seen?.url).toBe(
      '/api2/json/nodes/pve1/tasks/UPID%3Apve1%3A00000001%3A00000002%3A6B02FE00%3Avzdump%3A%3Aroot%40pam%3A',
    )
    expect(seen?.headers).toMatchObject({ authorization: `PVEAPIToken=steward@pve!main=${secret}` })
    expect(seen?.headers.cookie).toBeUndefined()
    expect(seen?.headers['csrfpreventiontoken']).toBeUndefined()
    expect(seen?.headers['content-length']).toBeUndefined()
  })

  it('carry a ticket as a cookie, with its CSRF token for writes only, and use a renewed one from the next call on', async () => {
    let auth = ticket
    const { server, api } = await setUp(respondOk([]), () => auth)
    await api.call('nodes')
    auth = { kind: 'ticket', ticket: 'PVE:root@pam:6B030000::bmV3', csrf: 'new' }
    await api.call('userDelete', { userid: 'a@pve' })
    expect(server.seen[0]?.headers).toMatchObject({
      cookie: 'PVEAuthCookie=PVE%3Aroot%40pam%3A6B02FE00%3A%3Ac2ln%2F%2B%3D%3D',
    })
    expect(server.seen[0]?.headers['csrfpreventiontoken']).toBeUndefined()
    expect(server.seen[1]?.headers).toMatchObject({
      cookie: 'PVEAuthCookie=PVE%3Aroot%40pam%3A6B030000%3A%3AbmV3',
      csrfpreventiontoken: 'new',
    })
  })

  it('have their parameters in the query for reads, and in a form of known length for writes', async () => {
    const { server, api } = await setUp(respondOk([]))
    await api.call('nodeTasks', {
      node: 'pve1',
      source: 'active',
      limit: 5,
      errors: true,
      statusfilter: ['ok', 'error'],
    })
    await api.call('aclUpdate', { path: '/', roles: ['PVEAuditor'], tokens: ['steward@pve!main'], propagate: true })
    expect(server.seen[0]?.url).toBe(
      '/api2/json/nodes/pve1/tasks?source=active&limit=5&errors=1&statusfilter=ok%2Cerror',
    )
    expect(server.seen[1]).toMatchObject({
      method: 'PUT',
      body: 'path=%2F&roles=PVEAuditor&tokens=steward%40pve!main&propagate=1',
    })
    expect(server.seen[1]?.headers).toMatchObject({
      'content-type': 'application/x-www-form-urlencoded',
      'content-length': '63',
    })
    expect(server.seen[1]?.headers['transfer-encoding']).toBeUndefined()
  })

  it('have length 0 and no content type for a write without parameters', async () => {
    const { server, api } = await setUp(respondOk('UPID:pve1:00000001:00000002:6B02FE00:qmstart:100:root@pam:'))
    const { data } = await api.callRaw({ method: 'POST', path: '/nodes/pve1/qemu/100/status/start' })
    expect(data).toMatch(/^UPID:pve1/)
    expect(server.seen[0]?.headers['content-length']).toBe('0')
    expect(server.seen[0]?.headers['content-type']).toBeUndefined()
  })

  it('may be calls that are not in the table', async () => {
    const { server, api } = await setUp(respondOk({ anything: 1 }))
    const { data } = await api.callRaw({
      method: 'PUT',
      path: '/nodes/{node}/qemu/{vmid}/config',
      args: { node: 'pve1', vmid: 100, boot: 'order=scsi0;net0' },
    })
    expect(data).toEqual({ anything: 1 })
    expect(server.seen[0]).toMatchObject({
      url: '/api2/json/nodes/pve1/qemu/100/config',
      body: 'boot=order%3Dscsi0%3Bnet0',
    })
  })

  it('are refused before anything is sent if their arguments are wrong', async () => {
    const { server, api } = await setUp(respondOk(null))
    const wrong = [
      api.call('nodeStatus'),
      api.call('nodeStatus', { node: '../access' }),
      api.call('userCreate', JSON.parse('{"userid":"a@pve","nope":1}')),
      api.call('aclUpdate', { path: '/', roles: ['a,b'] }),
      api.call('nodeTasks', { node: 'pve1', limit: 1.5 }),
    ]
    for (const call of wrong) expect(await failure(call)).toMatchObject({ kind: 'bad-request', status: null })
    expect(server.seen).toHaveLength(0)
  })

  it('are refused if the credential would break out of its header', async () => {
    const { server, api } = await setUp(respondOk(null), { kind: 'token', token: 'a@pam!x=1\r\nX-Evil: 1' })
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'bad-request' })
    expect(server.seen).toHaveLength(0)
  })
})

describe('replies', () => {
  it('include total and changes', async () => {
    const { api } = await setUp(respondOk([], { total: 7, changes: '--- a\n+++ b' }))
    expect(await api.call('nodeNetwork', { node: 'pve1' })).toMatchObject({
      data: [],
      total: 7,
      changes: '--- a\n+++ b',
      via: 'pve1',
    })
  })

  it('have one format for numbers, flags and absent keys', async () => {
    const row = {
      id: 'qemu/100',
      type: 'qemu',
      vmid: '100',
      cpu: '0.00',
      template: '1',
      shared: true,
      name: 4711,
      tags: null,
      newKey: {},
    }
    const { api } = await setUp(respondOk([row]))
    const { data } = await api.call('clusterResources', { type: 'vm' })
    expect(data).toEqual([
      { id: 'qemu/100', type: 'qemu', vmid: 100, cpu: 0, template: 1, shared: 1, name: '4711', tags: undefined },
    ])
  })

  it('keep a row with an odd value, without that value', async () => {
    const { api } = await setUp(respondOk([{ id: 'qemu/101', type: 'qemu', maxmem: 'lots' }]))
    expect((await api.call('clusterResources')).data).toEqual([{ id: 'qemu/101', type: 'qemu' }])
  })

  it('are refused with the place and value of the error', async () => {
    const { api } = await setUp(respondOk([{ id: 'qemu/101', type: ['qemu'] }]))
    expect(await failure(api.call('clusterResources'))).toMatchObject({
      kind: 'bad-reply',
      status: 200,
      reason: expect.stringMatching(/^data\[0\]\.type: .*, got \["qemu"\]$/),
    })
    const other = await setUp(respondOk({ uptime: 1, loadavg: ['0.1'] }))
    expect(await failure(other.api.call('nodeStatus', { node: 'pve1' }))).toMatchObject({
      reason: expect.stringMatching(/^data\.pveversion: .*, got nothing$/),
    })
  })

  it.each(['', '<html>\u001b[31mgateway</html>', '{"data":', '[]', '"x"', 'null'])(
    'that are not from PVE are reported with their content: %j',
    async (text) => {
      const { api } = await setUp((_, response) => response.end(text))
      const error = await failure(api.call('version'))
      expect(error).toMatchObject({ kind: 'bad-reply', status: 200 })
      expect(error.reason).toContain(JSON.stringify(text.replace('\u001b', '')))
    },
  )

  it('that redirect are not followed', async () => {
    const { api } = await setUp(respondWithError(301, 'Moved Permanently'))
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'bad-reply', status: 301 })
  })
})

describe('errors', () => {
  it.each([
    [500, 'VM is locked (backup)', '', 'failed', 'VM is locked (backup)'],
    [500, 'first line', { data: null, message: 'first line\nsecond line\n' }, 'failed', 'first line\nsecond line'],
    [401, 'No ticket', '', 'unauthorized', 'No ticket'],
    [
      403,
      'Permission check failed (/, Sys.Audit)',
      { data: null, message: 'Permission check failed (/, Sys.Audit)\n' },
      'forbidden',
      'Permission check failed (/, Sys.Audit)',
    ],
    [501, "Method 'GET /nope' not implemented", '', 'not-in-this-version', "Method 'GET /nope' not implemented"],
    [501, 'for data too large', '', 'bad-request', 'for data too large'],
    [596, 'Connection timed out', '', 'node-unreachable', 'Connection timed out'],
    [500, 'cluster not ready - no quorum?', '', 'no-quorum', 'cluster not ready - no quorum?'],
    [
      500,
      "update storage failed: cfs-lock 'file-storage_cfg' error: no quorum!",
      '',
      'no-quorum',
      "update storage failed: cfs-lock 'file-storage_cfg' error: no quorum!",
    ],
    [
      500,
      "unable to open file '/etc/pve/nodes/pve2/qemu-server/202.conf.tmp.154' - Permission denied",
      '',
      'no-quorum',
      "unable to open file '/etc/pve/nodes/pve2/qemu-server/202.conf.tmp.154' - Permission denied",
    ],
    [500, 'Größe ungültig', '', 'failed', 'Größe ungültig'],
  ] as const)('%i %s', async (...[status, message, body, kind, reason]) => {
    // Node writes status lines as Latin-1, while PVE sends UTF-8 bytes.
    const { api } = await setUp(respondWithError(status, Buffer.from(message, 'utf8').toString('latin1'), body))
    expect(await failure(api.call('nodeStatus', { node: 'pve2' }))).toMatchObject({
      status,
      kind,
      reason,
      via: 'pve1',
      call: 'nodeStatus',
      path: '/nodes/pve2/status',
    })
  })

  it('name the wrong parameters', async () => {
    const { api } = await setUp(
      respondWithError(400, 'Parameter verification failed.', {
        data: null,
        errors: { userid: 'invalid format - x\n' },
        message: 'Parameter verification failed.\n',
      }),
    )
    expect(await failure(api.call('userCreate', { userid: 'a' }))).toMatchObject({
      kind: 'bad-request',
      fields: { userid: 'invalid format - x' },
      retryable: false,
    })
  })

  it('never contain a secret', async () => {
    const message = `got 'hunter2!' and ${secret}`
    const { api } = await setUp(
      respondWithError(400, message, { data: null, errors: { password: message }, message: `${message}\n` }),
    )
    const error = await failure(api.call('userCreate', { userid: 'a@pve', password: 'hunter2!' }))
    expect(error.reason).toBe("got '***' and ***")
    expect(error.fields).toEqual({ password: "got '***' and ***" })
    const shown = `${error.stack} ${JSON.stringify(error)} ${JSON.stringify(error.cause)}`
    expect(shown).not.toContain('hunter2!')
    expect(shown).not.toContain(secret)
  })
})
