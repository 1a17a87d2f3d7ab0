import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { applyEvent } from '../control/events.ts'
import { testBench, type TestBench } from '../testing/bench.ts'

let bench: TestBench
beforeAll(async () => {
  bench = await testBench()
})
afterAll(() => bench.simulator.stop())

describe('the HTTP layer', () => {
  it('answers an unknown path with 501 and the path in the status line', async () => {
    const reply = await bench.ask('GET', '/nope')
    expect(reply).toMatchObject({ status: 501, reason: "Method 'GET /nope' not implemented" })
    expect(reply.headers.connection).toBe('close')
  })

  it('refuses methods it does not have, without a body', async () => {
    const reply = await bench.ask('PATCH', '/version')
    expect(reply).toMatchObject({ status: 501, reason: "method 'PATCH' not available", text: '' })
  })

  it('refuses chunked bodies', async () => {
    const reply = await bench.ask('POST', '/access/ticket', { as: 'none', headers: { 'Transfer-Encoding': 'chunked' } })
    expect(reply.reason).toBe('chunked transfer encoding not supported')
  })

  it('refuses a DELETE with a body', async () => {
    const reply = await bench.ask('DELETE', '/pools', { form: { poolid: 'x' } })
    expect(reply.reason).toBe("Unexpected content for method 'DELETE'")
  })

  it('splits forms at semicolons and ignores everything after the second =', async () => {
    const broken = await bench.ask('PUT', '/nodes/alder/qemu/111/config', { as: 'root', form: 'boot=order=scsi0;net0' })
    expect(broken.status).toBe(400)
    expect(broken.body.errors).toHaveProperty('net0')
    const whole = await bench.ask('PUT', '/nodes/alder/qemu/111/config', {
      as: 'root',
      form: { boot: 'order=scsi0;net0' },
    })
    expect(whole.status).toBe(200)
  })

  it('takes JSON as well', async () => {
    const reply = await bench.ask('PUT', '/nodes/alder/qemu/111/config', {
      as: 'root',
      json: { description: 'from json' },
    })
    expect(reply.status).toBe(200)
  })
})

describe('a node whose pmxcfs hangs', () => {
  it('blocks one of three workers with each call until it ends, and then answers all calls', async () => {
    const own = await testBench()
    const { nodes } = own.world
    await applyEvent(own.simulator, { type: 'pmxcfs-freeze', node: 'birch' })
    const direct = own.ask('GET', '/version', { node: 'birch' })
    const proxied = await own.ask('GET', '/nodes/birch/status', { node: 'alder' })
    expect(proxied).toMatchObject({ status: 596, reason: 'Connection timed out' })
    // The node that forwarded the request is free again; the one that should answer is not.
    expect([nodes.get('alder'), nodes.get('birch')].map((node) => node?.blockedWorkers.size)).toEqual([0, 2])
    const others = [own.ask('GET', '/version', { node: 'birch' }), own.ask('GET', '/version', { node: 'birch' })]
    await expect.poll(() => nodes.get('birch')?.blockedWorkers.size).toBe(3)
    await applyEvent(own.simulator, { type: 'pmxcfs-thaw', node: 'birch' })
    expect((await Promise.all([direct, ...others])).map(({ status }) => status)).toEqual([200, 200, 200])
    expect(nodes.get('birch')?.blockedWorkers.size).toBe(0)
    own.simulator.stop()
  })
})

describe('parameters', () => {
  it('names every wrong parameter, with the schema’s messages', async () => {
    const form = { vmid: 150, name: 'bad_name!', memory: 'x', cores: 0, foo: 'bar' }
    const reply = await bench.ask('POST', '/nodes/alder/qemu', { as: 'root', form })
    expect(reply).toMatchObject({ status: 400, reason: 'Parameter verification failed.' })
    expect(reply.body.errors).toEqual({
      foo: 'property is not defined in schema and the schema does not allow additional properties',
      memory: "invalid format - format error\nmemory.current: type check ('integer') failed - got 'x'\n",
      cores: 'value must have a minimum value of 1',
      name: 'invalid format - value does not look like a valid DNS name\n',
    })
    expect(reply.body.message).toBe('Parameter verification failed.\n')
  })

  it('accepts no words as booleans', async () => {
    const reply = await bench.ask('GET', '/nodes/alder/qemu?full=true')
    expect(reply.body.errors).toEqual({ full: "type check ('boolean') failed - got 'true'" })
  })

  it('lists the allowed values', async () => {
    const reply = await bench.ask('GET', '/cluster/resources?type=bogus')
    expect(reply.body.errors).toEqual({
      type: "value 'bogus' does not have a value in the enumeration 'vm, storage, node, sdn'",
    })
  })
})

describe('paths to other nodes', () => {
  it('answers for another node of the cluster', async () => {
    const reply = await bench.ask('GET', '/nodes/cedar/status', { node: 'alder' })
    expect(reply.status).toBe(200)
  })

  it('fails for a node that does not exist', async () => {
    const reply = await bench.ask('GET', '/nodes/nonode/status')
    expect(reply.reason).toMatch(/^hostname lookup 'nonode' failed/)
  })

  it('reports a missing guest as a missing file', async () => {
    const reply = await bench.ask('GET', '/nodes/alder/qemu/999/config')
    expect(reply).toMatchObject({
      status: 500,
      reason: "Configuration file 'nodes/alder/qemu-server/999.conf' does not exist",
    })
  })
})
