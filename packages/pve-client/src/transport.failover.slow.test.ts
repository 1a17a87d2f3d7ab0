import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { createApi } from './api.ts'
import { connect, failure, token, version } from './testing/connect.ts'
import { respondOk, respondWithError, startServer } from './testing/server.ts'

describe('fail-over', () => {
  it('switches to the next node, stays with the one that works, and pauses a dead one', async () => {
    let clock = 1_000_000
    const [first, two] = [await startServer('pve1', respondOk(version)), await startServer('pve2', respondOk(version))]
    const { api, transport, records } = connect([first, two], { now: () => clock })
    expect((await api.call('version')).via).toBe('pve1')
    await first.stop()
    expect((await api.call('version')).via).toBe('pve2')
    expect((await api.call('version')).via).toBe('pve2')
    expect(records.map(({ via, status, error }) => [via, status ?? error])).toEqual([
      ['pve1', 200],
      ['pve1', 'unreachable'],
      ['pve2', 200],
      ['pve2', 200],
    ])
    await failure(api.call('version', {}, { via: 'pve1' }))
    expect(transport.health()[0]).toMatchObject({
      state: 'paused',
      pausedUntil: clock + 5_000,
      lastError: { kind: 'unreachable' },
    })
    const sent = records.length
    expect(await failure(api.call('version', {}, { via: 'pve1' }))).toMatchObject({
      kind: 'unreachable',
      retryable: true,
    })
    expect(records).toHaveLength(sent)
    await failure(api.call('version', {}, { via: 'pve1', evenIfPaused: true }))
    expect(records).toHaveLength(sent + 1)
    expect(transport.health()[0]?.pausedUntil).toBe(clock + 5_000)
    clock += 5_000
    await failure(api.call('version', {}, { via: 'pve1' }))
    expect(records).toHaveLength(sent + 2)
    expect(transport.health()[0]?.pausedUntil).toBe(clock + 7_500)
  })

  it('waits for a late node if no other answers', async () => {
    const answer = Promise.withResolvers<void>()
    const slow = await startServer('pve1', (...call) => void answer.promise.then(() => respondOk(version)(...call)))
    const dead = await startServer('pve2', respondOk(version))
    await dead.stop()
    const { api, records } = connect([slow, dead])
    await failure(api.call('version', {}, { answerMs: 20 }))
    const second = api.call('version')
    await vi.waitUntil(() => records.filter(({ via }) => via === 'pve2').length === 2, { timeout: 20_000 })
    answer.resolve()
    expect((await second).via).toBe('pve1')
  })

  it('waits longer for a node whose last reply came too late, unless the caller has set the limit', async () => {
    let delayMs = 2_100
    const slow = await startServer('pve1', (...call) => void setTimeout(() => respondOk(version)(...call), delayMs))
    const { api, transport } = connect([slow])
    const adapting = createApi(
      { ...transport, send: (request) => transport.send({ ...request, adaptsToLoad: true }) },
      token,
    )
    await failure(adapting.call('version', {}, { answerMs: 20 }))
    await vi.waitUntil(() => transport.isSlow('pve1'), { timeout: 20_000 })
    delayMs = 200
    expect((await adapting.call('version', {}, { answerMs: 20 })).via).toBe('pve1')
    expect(await failure(api.call('version', {}, { answerMs: 20 }))).toMatchObject({ kind: 'timeout' })
  })

  it('sends a cluster-wide write to the side with quorum, and to the other only if that is gone', async () => {
    const servers = [await startServer('pve1', respondOk(null)), await startServer('pve2', respondOk(null))]
    const { api } = connect(servers, { lacksQuorum: (name) => name === 'pve1' })
    expect((await api.call('userDelete', { userid: 'a@pve' })).via).toBe('pve2')
    await servers[1]?.stop()
    expect((await api.call('userDelete', { userid: 'a@pve' })).via).toBe('pve1')
  })

  it.each([
    [null, 'pve1'],
    ['pve1', 'pve2'],
    ['pve2', 'pve2'],
  ])('if %s is cut off, sends a write for pve2 to %s', async (cutOff, via) => {
    const servers = [await startServer('pve1', respondOk(null)), await startServer('pve2', respondOk(null))]
    const { api } = connect(servers, { lacksQuorum: (name) => name === cutOff })
    // Only an endpoint that has answered before is preferred.
    await api.callRaw({ method: 'GET', path: '/version' }, { via: 'pve2' })
    expect((await api.callRaw({ method: 'POST', path: '/nodes/pve2/lxc/102/status/stop' })).via).toBe(via)
  })

  it('stays with its endpoint after it has probed another node', async () => {
    const servers = [await startServer('pve1', respondOk(version)), await startServer('pve2', respondOk([]))]
    const { api, records } = connect(servers)
    await api.callRaw({ method: 'GET', path: '/version' }, { via: 'pve2' })
    const later = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000)
    onTestFinished(() => later.mockRestore())
    await api.call('storageContent', { node: 'pve2', storage: 'local' })
    expect(records).toContainEqual(expect.objectContaining({ via: 'pve2', call: 'knock' }))
    expect((await api.callRaw({ method: 'GET', path: '/version' })).via).toBe('pve1')
  })

  it('may move a write if nothing was sent', async () => {
    const [first, two] = [await startServer('pve1'), await startServer('pve2', respondOk(null))]
    await first.stop()
    const { api } = connect([first, two])
    expect((await api.call('userDelete', { userid: 'a@pve' })).via).toBe('pve2')
  })

  it('never repeats a 401 or an error of PVE', async () => {
    const [first, two] = [
      await startServer('pve1', respondWithError(401, 'Authentication failed!')),
      await startServer('pve2', respondOk(version)),
    ]
    const { api, transport } = connect([first, two])
    expect(await failure(api.call('version'))).toMatchObject({
      kind: 'unauthorized',
      status: 401,
      reason: 'Authentication failed!',
    })
    first.answer = respondWithError(595, 'No route to host')
    expect(await failure(api.call('nodeStatus', { node: 'pve3' }))).toMatchObject({
      kind: 'node-unreachable',
      via: 'pve1',
      retryable: true,
    })
    expect(two.seen).toHaveLength(0)
    expect(transport.health()[0]?.state).toBe('ok')
  })

  it('tries another node if the first one is unable to work', async () => {
    const [first, two] = [
      await startServer('pve1', respondWithError(595, 'Connection refused')),
      await startServer('pve2', respondOk([])),
    ]
    const { api } = connect([first, two])
    expect((await api.call('clusterStatus')).via).toBe('pve2')
  })

  it('leaves an endpoint that hangs, and does not return to it', async () => {
    const [first, two] = [await startServer('pve1', () => undefined), await startServer('pve2', respondOk([]))]
    const { api, transport } = connect([first, two], { timeouts: { silenceMs: 40 } })
    const both = [api.call('clusterStatus', {}, { answerMs: 60 }), api.call('clusterTasks', {}, { answerMs: 60 })]
    expect((await Promise.all(both)).map(({ via }) => via)).toEqual(['pve2', 'pve2'])
    expect(transport.health()[0]).toMatchObject({ state: 'paused', lastError: { kind: 'timeout' } })
    expect((await api.call('clusterStatus')).via).toBe('pve2')
    // The second call waited for the first one, and then went to another endpoint.
    expect(first.seen).toHaveLength(1)
  })

  it('calls a node directly once it has answered, and never repeats a call that hangs on another one', async () => {
    const [first, two] = [await startServer('pve1', respondOk([])), await startServer('pve2', respondOk([]))]
    const { api, transport } = connect([first, two], { timeouts: { silenceMs: 40 } })
    expect((await api.call('nodeZfs', { node: 'pve2' })).via).toBe('pve1')
    await api.call('clusterStatus', {}, { via: 'pve2' })
    expect((await api.call('nodeZfs', { node: 'pve2' })).via).toBe('pve2')
    two.answer = () => undefined
    const count = first.seen.length
    expect(await failure(api.call('nodeZfs', { node: 'pve2' }, { answerMs: 60 }))).toMatchObject({ kind: 'timeout' })
    expect(first.seen).toHaveLength(count)
    // The disks hang, not the node's API.
    expect(transport.health()[1]?.state).toBe('ok')
  })

  it('can ask one node for its own view without moving other calls there', async () => {
    const [first, two] = [await startServer('pve1', respondOk([])), await startServer('pve2', respondOk([]))]
    const { api } = connect([first, two])
    await api.call('clusterStatus')
    expect((await api.call('clusterStatus', {}, { via: 'pve2' })).via).toBe('pve2')
    expect((await api.call('clusterStatus')).via).toBe('pve1')
  })

  it('repeats a read after a lost connection, but never a write', async () => {
    const server = await startServer('pve1', (_, __, request) => request.socket.destroy())
    const { api } = connect([server])
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'reset', retryable: true })
    expect(server.seen).toHaveLength(2)
    expect(await failure(api.call('userDelete', { userid: 'a@pve' }))).toMatchObject({
      kind: 'reset',
      retryable: false,
    })
    expect(server.seen).toHaveLength(3)
    let count = 0
    server.answer = (seen, response, request) =>
      count++ === 0 ? request.socket.destroy() : respondOk(version)(seen, response, request)
    expect((await api.call('version')).data.release).toBe('9.2')
  })

  it('keeps the state of renamed endpoints, and resets it for another pin', async () => {
    const server = await startServer('127.0.0.1', respondOk(version))
    const { api, transport } = connect([server])
    await api.call('version')
    transport.update([{ ...server.endpoint, name: 'pve1' }])
    expect(transport.health()).toMatchObject([{ name: 'pve1', state: 'ok' }])
    expect((await api.call('version')).via).toBe('pve1')
    transport.update([])
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'unreachable' })
  })
})

describe('a node that does not answer', () => {
  const later = (ms: number) => new Promise((done) => setTimeout(done, ms))

  it('gets only one call, from any caller, until that one was answered', async () => {
    let answer = () => {}
    const server = await startServer('pve1', (seen, response, request) => {
      answer = () => respondOk(version)(seen, response, request)
    })
    const { api, transport } = connect([server])
    const first = failure(api.call('version', {}, { answerMs: 1_100 }))
    const others = [
      api.call('nodeStatus', { node: 'pve1' }),
      api.call('nodeStatus', { node: 'pve9' }),
      api.call('userDelete', { userid: 'a@pve' }),
    ].map(failure)
    expect((await first).kind).toBe('timeout')
    expect((await Promise.all(others)).map(({ kind, sent }) => [kind, sent])).toEqual([
      ['resting', false],
      ['resting', false],
      ['resting', false],
    ])
    expect(server.seen).toHaveLength(1)
    expect(transport.silentSince('pve1')).not.toBeNull()

    answer()
    await expect.poll(() => transport.silentSince('pve1')).toBeNull()
    const again = api.call('version')
    await expect.poll(() => server.seen.length).toBe(2)
    answer()
    expect((await again).data).toEqual(version)
  })

  it('is not called through another node either, which still answers for itself', async () => {
    const server = await startServer('pve1', (seen, response, request) =>
      (seen.url.includes('/nodes/pve2/') ? respondWithError(596, 'Connection timed out') : respondOk(version))(
        seen,
        response,
        request,
      ),
    )
    const { api, transport } = connect([server])
    expect((await failure(api.call('nodeStatus', { node: 'pve2' }))).kind).toBe('node-unreachable')
    expect((await failure(api.call('qemuConfig', { node: 'pve2', vmid: 100 }))).kind).toBe('resting')
    expect((await api.call('version')).data).toEqual(version)
    expect(server.seen).toHaveLength(2)
    transport.reopen('pve2', false)
    expect((await failure(api.call('nodeStatus', { node: 'pve2' }))).kind).toBe('node-unreachable')
  })

  it.each([
    { together: false, what: 'one call at a time' },
    { together: true, what: 'the calls of one moment together' },
  ])('gets $what', async ({ together }) => {
    let open = 0
    const seen: number[] = []
    const server = await startServer('pve1', (...request) => {
      seen.push((open += 1))
      setTimeout(() => {
        open -= 1
        respondOk(version)(...request)
      }, 20)
    })
    const { transport } = connect([server])
    const api = createApi(
      { ...transport, send: (request) => transport.send({ ...request, together }) },
      { kind: 'none' },
    )
    expect(await Promise.all(Array.from({ length: 12 }, () => api.call('version')))).toHaveLength(12)
    expect(Math.max(...seen) > 1).toBe(together)
  })

  it('gets a harmless call before one that may take long, if it has not answered recently', async () => {
    const server = await startServer('pve1', respondOk(null))
    const { api } = connect([server])
    await api.call('userDelete', { userid: 'a@pve' })
    await later(2_100)
    await api.call('userDelete', { userid: 'b@pve' })
    server.answer = () => undefined
    await later(2_100)
    const error = await failure(api.call('userDelete', { userid: 'c@pve' }, { answerMs: 1_100 }))
    expect(error).toMatchObject({ kind: 'resting', sent: false })
    expect(server.seen.map(({ method }) => method)).toEqual(['DELETE', 'GET', 'DELETE', 'GET'])
  })
})
